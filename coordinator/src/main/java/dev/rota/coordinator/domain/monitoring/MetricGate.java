package dev.rota.coordinator.domain.monitoring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A PromQL query whose result must stay within limits after a node's turn.
 *
 * @param query may contain {@link #NODES}
 * @param canariesOnly it is evaluated once per hop, after the canaries, instead of after every turn
 * @param observe how long the nodes serve before the query is evaluated
 */
public record MetricGate(
        String name,
        String query,
        boolean canariesOnly,
        Duration observe,
        Optional<Double> min,
        Optional<Double> max,
        Optional<Baseline> baseline) {
    /** The placeholder for a regular expression that matches the evaluated nodes. */
    public static final String NODES = "${nodes}";

    /**
     * Limits that are relative to the same query over nodes that were not changed.
     *
     * @param tolerance widens both limits, so that a baseline of 0 allows more than 0
     */
    public record Baseline(Optional<Double> minRatio, Optional<Double> maxRatio, double tolerance) {}

    /** The limits in words. */
    public String limits() {
        List<String> all = new ArrayList<>();
        min.ifPresent(x -> all.add("at least " + number(x)));
        max.ifPresent(x -> all.add("at most " + number(x)));
        baseline.ifPresent(b -> {
            b.minRatio().ifPresent(x -> all.add("at least " + number(x) + " * baseline - " + number(b.tolerance())));
            b.maxRatio().ifPresent(x -> all.add("at most " + number(x) + " * baseline + " + number(b.tolerance())));
        });
        return String.join(", ", all);
    }

    /** A value with up to six significant digits. */
    static String number(double value) {
        return String.format(Locale.ROOT, "%.6g", value).replaceFirst("(\\.\\d*[1-9])0+(?=e|$)|\\.0+(?=e|$)", "$1");
    }
}
