package dev.rota.coordinator.runtime.loop;

import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.Optional;

/** Sees every transition of a rollout before it is appended, on the loop and on the state that the transition was decided on. */
public interface AdmissionGuard {
    /** Why the transition must not happen; empty if it may. */
    Optional<Block> check(RolloutState before, RolloutState after);

    /**
     * A reason to wait.
     *
     * @param admission makes the rollout wait once it is committed
     * @param brief only a running survey is awaited, so an event that will be proposed again can just be dropped
     */
    record Block(CalendarAdmission admission, boolean brief) {}
}
