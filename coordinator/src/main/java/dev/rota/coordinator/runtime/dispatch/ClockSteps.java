package dev.rota.coordinator.runtime.dispatch;

import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.Waits;
import dev.rota.coordinator.runtime.loop.Replica;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices that the clock was set, and moves the timers of the rollouts with it before anything is decided by the new time. Confined to the event loop. */
public final class ClockSteps {
    private static final Duration TOLERANCE = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(ClockSteps.class);

    private final Clock clock;
    private final Replica replica;
    private final BiConsumer<String, Event> propose;
    private Instant origin = Instant.EPOCH;
    private long term;

    public ClockSteps(Clock clock, Replica replica, BiConsumer<String, Event> propose) {
        this.clock = clock;
        this.replica = replica;
        this.propose = propose;
    }

    public void check() {
        long leads = replica.leadsTerm();
        Duration passed = clock.passed();
        Instant now = clock.now();
        // A pause of the process between the readings would look like a step.
        boolean paused = clock.passed().minus(passed).compareTo(TOLERANCE.dividedBy(2)) > 0;
        Duration step = Duration.between(origin, now.minus(passed));
        boolean elected = leads != term;
        if (leads == 0 || paused || (!elected && step.abs().compareTo(TOLERANCE) <= 0)) {
            return;
        }
        replica.tip().ifPresent(tip -> {
            term = leads;
            origin = now.minus(passed);
            tip.rollouts().values().stream()
                    .filter(s -> !s.status().ended())
                    .forEach(s -> shift(s, elected ? behind(s, now) : step, now));
        });
    }

    /** A timer from the future shows that the previous leader's clock was ahead. The opposite looks like time without a leader. */
    private static Duration behind(RolloutState s, Instant now) {
        return Duration.between(Waits.lastSet(s).filter(now::isBefore).orElse(now), now);
    }

    private void shift(RolloutState s, Duration by, Instant now) {
        if (by.abs().compareTo(TOLERANCE) > 0) {
            LOG.info("the clock has moved by {} ms, and the timers of rollout {} move with it", by.toMillis(), s.id());
            propose.accept(s.id(), new Event.TimePassed(now, Duration.ofMillis(by.toMillis())));
        }
    }
}
