package dev.rota.agent.job;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.observe.ConditionEvaluator;
import dev.rota.contract.action.Condition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Ends a wait early when the action's {@code alive} conditions fail, for example when a server exits during startup.
 */
final class LivenessCheck {
    /** Tolerates a process that is being replaced, or that appears only after its launcher has exited. */
    private static final Duration BROKEN_AFTER = Duration.ofSeconds(3);

    private static final Duration EVERY = Duration.ofMillis(500);
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final List<Condition> alive;
    private final ConditionEvaluator conditions;
    private final Clock clock;
    private Instant next;
    private Optional<Instant> since = Optional.empty();

    LivenessCheck(List<Condition> alive, ConditionEvaluator conditions, Clock clock) {
        this.alive = alive;
        this.conditions = conditions;
        this.clock = clock;
        this.next = clock.instant();
    }

    /** The failing {@code alive} condition, once it has been failing for {@link #BROKEN_AFTER}. */
    Optional<ConditionEvaluator.Answer> broken() throws InterruptedException {
        if (alive.isEmpty() || clock.instant().isBefore(next)) {
            return Optional.empty();
        }
        Optional<ConditionEvaluator.Answer> missing = conditions.missing(alive, Deadline.in(LOOK, clock));
        Instant now = clock.instant();
        next = now.plus(EVERY);
        since = missing.flatMap(why -> since.or(() -> Optional.of(now)));
        return missing.filter(why ->
                since.filter(then -> !then.plus(BROKEN_AFTER).isAfter(now)).isPresent());
    }
}
