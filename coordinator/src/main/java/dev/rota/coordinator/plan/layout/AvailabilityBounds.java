package dev.rota.coordinator.plan.layout;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.Optional;

/**
 * The maximum unavailable and minimum serving nodes, resolved to counts.
 *
 * @param maxAsked the requested percentage for {@code maxUnavailable}; empty if a count was requested
 * @param minAsked the same for {@code minServing}
 */
public record AvailabilityBounds(int maxUnavailable, int minServing, String maxAsked, String minAsked) {
    /** Resolves the options for a cluster of that size. */
    public static AvailabilityBounds of(RolloutOptions options, int nodes) {
        CountOrPercent max = options.maxUnavailable();
        CountOrPercent min = options.minServing();
        return new AvailabilityBounds(max.atMost(nodes), min.atLeast(nodes), max.percentText(), min.percentText());
    }

    /** Formats the maximum as requested, with the resolved count after a percentage. */
    public String max() {
        return maxAsked.isEmpty() ? "" + maxUnavailable : maxAsked + " (" + maxUnavailable + ")";
    }

    /** Formats the minimum like {@link #max}. */
    public String min() {
        return minAsked.isEmpty() ? "" + minServing : minAsked + " (" + minServing + ")";
    }

    /** Refuses if a cluster of this size cannot take turns within these bounds. */
    public Optional<Refused> refused(int nodes) {
        if (maxUnavailable < 1) {
            return Optional.of(
                    new Refused(
                            RefusalCode.MAX_UNAVAILABLE,
                            "--max-unavailable " + max()
                                    + " is too low: soft mode takes at least one node out of service; allow 1, or use --mode full-stop"));
        }
        return nodes - 1 < minServing
                ? Optional.of(new Refused(
                        RefusalCode.MIN_SERVING,
                        "with one node out of service, only " + (nodes - 1) + " of " + nodes
                                + " serve, fewer than --min-serving " + min()))
                : Optional.empty();
    }
}
