package dev.rota.crash;

import java.util.List;
import java.util.Map;

/**
 * The result of one cell.
 *
 * @param point the position in the phase, and when the step was released
 * @param rollout the rollout's id; empty if there was none
 * @param holds the codes of the holds that needed an operator, in order
 * @param wrong the violations
 * @param millis the duration of the whole rollout, from planning to the last check
 * @param evidence the rollout's counters, by name
 */
record Result(
        Cell cell,
        String point,
        String rollout,
        List<String> holds,
        List<String> wrong,
        long millis,
        Map<String, Long> evidence) {
    /** A short label for the table. */
    String outcome() {
        if (!wrong.isEmpty()) {
            return "VIOLATED";
        }
        return holds.isEmpty() ? "ok" : "held " + String.join(", ", holds);
    }
}
