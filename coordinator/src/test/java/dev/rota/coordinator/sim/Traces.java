package dev.rota.coordinator.sim;

import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;

/** One line for what was committed. */
final class Traces {
    private Traces() {}

    static String describe(Event event, RolloutState after) {
        String what = event instanceof Event.StepReported s
                ? s.key() + " " + s.report().outcome()
                : event instanceof Event.GateObserved l
                        ? "look " + l.node() + " " + l.purpose()
                        : event instanceof Event.Controlled c
                                ? c.control().name()
                                : event instanceof Event.Admitted a
                                        ? "admitted " + a.admission().code()
                                                + a.admission()
                                                        .until()
                                                        .map(t -> " until " + t)
                                                        .orElse("")
                                        : event.getClass().getSimpleName();
        return what + " -> " + after.revision() + " " + after.status().label() + " batch " + after.batch();
    }
}
