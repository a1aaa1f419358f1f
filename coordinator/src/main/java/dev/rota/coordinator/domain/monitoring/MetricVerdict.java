package dev.rota.coordinator.domain.monitoring;

import static dev.rota.coordinator.domain.monitoring.MetricGate.number;

import dev.rota.coordinator.domain.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The comparison of a query's result with the limits of its gate.
 *
 * @param text the values and their limits, or why there are none
 */
public record MetricVerdict(Outcome outcome, String text) {
    /** Only {@link #PASSED} lets a rollout continue. */
    public enum Outcome {
        PASSED,
        /** A value is outside its limits. */
        BREACHED,
        /** The query failed, returned nothing, or returned a value that is not a finite number. */
        NO_DATA
    }

    /**
     * Every series must be within the limits. It is compared with the baseline series that has the same labels, or else with the mean
     * of all baseline series.
     *
     * @param baseline empty to apply only the absolute limits
     */
    public static MetricVerdict of(MetricGate gate, MetricResult result, Optional<MetricResult> baseline) {
        Optional<String> unusable =
                unusable("the query", result).or(() -> baseline.flatMap(b -> unusable("the baseline query", b)));
        Map<String, Double> references = baseline.filter(b -> unusable.isEmpty())
                .map(b -> (Map<String, Double>) b.series())
                .orElse(Map.of());
        double mean = references.values().stream().mapToDouble(x -> x).average().orElse(0);
        List<String> within = new ArrayList<>();
        List<String> outside = new ArrayList<>();
        result.series().forEach((labels, value) -> {
            double low = gate.min().orElse(Double.NEGATIVE_INFINITY);
            double high = gate.max().orElse(Double.POSITIVE_INFINITY);
            String compared = "";
            if (!references.isEmpty() && gate.baseline().isPresent()) {
                MetricGate.Baseline b = gate.baseline().get();
                double reference = references.getOrDefault(labels, mean);
                low = Math.max(
                        low,
                        b.minRatio().map(r -> r * reference - b.tolerance()).orElse(low));
                high = Math.min(
                        high,
                        b.maxRatio().map(r -> r * reference + b.tolerance()).orElse(high));
                compared = ", baseline " + number(reference);
            }
            String text = (labels + " " + number(value)).strip()
                    + (Double.isFinite(low) ? ", min " + number(low) : "")
                    + (Double.isFinite(high) ? ", max " + number(high) : "")
                    + compared;
            if (Double.isFinite(value)) {
                (value < low || value > high ? outside : within).add(text);
            }
        });
        // A breach comes first: it is final, whatever else is missing.
        if (!outside.isEmpty()) {
            return new MetricVerdict(Outcome.BREACHED, NameLists.sentences(outside));
        }
        return unusable.map(why -> new MetricVerdict(Outcome.NO_DATA, why))
                .orElseGet(() -> new MetricVerdict(Outcome.PASSED, NameLists.sentences(within)));
    }

    private static Optional<String> unusable(String query, MetricResult result) {
        if (!result.error().isEmpty()) {
            return Optional.of(query + " failed: " + result.error());
        }
        if (result.series().isEmpty()) {
            return Optional.of(query + " returned no data");
        }
        return result.series().entrySet().stream()
                .filter(s -> !Double.isFinite(s.getValue()))
                .findFirst()
                .map(s -> query + " returned " + number(s.getValue())
                        + (s.getKey().isEmpty() ? "" : " for " + s.getKey()));
    }

    public boolean passed() {
        return outcome == Outcome.PASSED;
    }

    /** The verdict on a gate with this name. */
    public String sentence(String gate) {
        return gate
                + switch (outcome) {
                    case PASSED -> " is within its limits: ";
                    case BREACHED -> " is outside its limits: ";
                    case NO_DATA -> " cannot be evaluated: ";
                }
                + text;
    }
}
