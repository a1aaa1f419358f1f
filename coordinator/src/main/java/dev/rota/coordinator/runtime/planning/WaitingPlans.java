package dev.rota.coordinator.runtime.planning;

import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Rechecks applied plans that wait for the calendar. Until a node is changed, stale inputs, a rehearsal or a lapsed
 * approval keep the rollout from starting. Confined to the event loop.
 */
public final class WaitingPlans {
    /** It is looked at so often. */
    private static final Duration EVERY = Duration.ofSeconds(10);

    private final Map<String, Look> looks = new HashMap<>();
    private final AgentRegistry agents;
    private final PlanPreconditions preconditions;

    public WaitingPlans(AgentRegistry agents, PlanPreconditions preconditions) {
        this.agents = agents;
        this.preconditions = preconditions;
    }

    /** What was found last; nothing: the plan is as good as it was. */
    private record Look(Instant at, Optional<String> found) {}

    /** What the rollout may do, of what the calendar would let it. */
    public CalendarAdmission admission(RolloutState r, CalendarAdmission calendar, Instant now) {
        boolean asked = r.status() instanceof RolloutStatus.WaitingForCalendar
                && r.untouched()
                && !r.plan().operation().onlyCompensates()
                && !calendar.code().equals(CalendarAdmission.ALL_HELD);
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
                .or(() -> preconditions.rehearsalObstacle(r.plan()).map(PlanResult.Refused::sentence))
                .or(() -> preconditions.missingApproval(r.plan()))
                .map(why -> CalendarAdmission.closed(CalendarAdmission.STALE_PLAN, why, Optional.empty()))
                .orElse(calendar);
    }

    /** Only when every node says what it is can one say that none has changed. */
    private boolean seen(Plan plan) {
        return plan.members().stream()
                .map(m -> agents.node(m.node()))
                .allMatch(n -> n.connected() && n.observation().isPresent());
    }

    private Optional<String> found(Plan plan) {
        return preconditions.of(plan).stream()
                .filter(h -> h.code().equals(CalendarAdmission.STALE_PLAN))
                .map(Refusal::getMessage)
                .findFirst();
    }
}
