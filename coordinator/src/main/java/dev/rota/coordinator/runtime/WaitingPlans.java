package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.Admission;
import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.rollout.RolloutState;
import dev.rota.coordinator.rollout.RolloutStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Plans that were applied and wait for the calendar, while what they were made from changes. As long as no node is touched they are held to
 * the rule for plans that are applied: what was approved is what runs, or nothing does. Used by the loop's thread only.
 */
final class WaitingPlans {
    /** It is looked at so often. */
    private static final Duration EVERY = Duration.ofSeconds(10);

    private final Map<String, Look> looks = new HashMap<>();
    private final AgentRegistry agents;
    private final Hindrances hindrances;

    WaitingPlans(AgentRegistry agents, Hindrances hindrances) {
        this.agents = agents;
        this.hindrances = hindrances;
    }

    /** What was found last; nothing: the plan is as good as it was. */
    private record Look(Instant at, Optional<String> found) {}

    /** What the rollout may do, of what the calendar would let it. */
    Admission admission(RolloutState r, Admission calendar, Instant now) {
        boolean asked = r.status() instanceof RolloutStatus.Barred
                && r.untouched()
                && !r.plan().operation().onlyCompensates()
                && !calendar.code().equals(Admission.ALL_HELD);
        if (!asked) {
            looks.remove(r.id());
            return calendar;
        }
        Look last = looks.get(r.id());
        if (last == null || Duration.between(last.at(), now).abs().compareTo(EVERY) >= 0) {
            Optional<String> before = last == null ? Optional.empty() : last.found();
            last = new Look(now, seen(r.plan()) ? found(r.plan()) : before);
            looks.put(r.id(), last);
        }
        return last.found()
                .map(why -> Admission.closed(Admission.STALE_PLAN, why, Optional.empty()))
                .orElse(calendar);
    }

    /** Only when every node says what it is can one say that none has changed. */
    private boolean seen(Plan plan) {
        return plan.members().stream()
                .map(m -> agents.node(m.node()))
                .allMatch(n -> n.connected() && n.observation().isPresent());
    }

    private Optional<String> found(Plan plan) {
        return hindrances.of(plan).stream()
                .filter(h -> h.code().equals(Admission.STALE_PLAN))
                .map(Refusal::getMessage)
                .findFirst();
    }
}
