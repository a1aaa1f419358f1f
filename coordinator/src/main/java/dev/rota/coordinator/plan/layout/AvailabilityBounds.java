package dev.rota.coordinator.plan.layout;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.Optional;

/**
 * The maximum unavailable and minimum serving nodes, resolved to counts.
 *
 * @param maxUnavailable at most so many are out of service
 * @param minServing at least so many serve
 * @param maxAsked how it was asked for where it was a percentage, else empty
 * @param minAsked likewise
 */
public record AvailabilityBounds(int maxUnavailable, int minServing, String maxAsked, String minAsked) {
    /** Resolves the options for a cluster of that size. */
    public static AvailabilityBounds of(RolloutOptions options, int nodes) {
        CountOrPercent max = options.maxUnavailable();
        CountOrPercent min = options.minServing();
        return new AvailabilityBounds(max.atMost(nodes), min.atLeast(nodes), max.percentText(), min.percentText());
    }

    /** As it was asked for, with the number that means. */
    public String max() {
        return maxAsked.isEmpty() ? "" + maxUnavailable : maxAsked + " (" + maxUnavailable + ")";
    }

    /** Likewise. */
    public String min() {
        return minAsked.isEmpty() ? "" + minServing : minAsked + " (" + minServing + ")";
    }

    /** Why nodes of a cluster of so many cannot take their turns within these bounds, if they cannot. */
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

    /** How many nodes of a cluster may be out of service at once, whatever else is asked. */
    public int atOnce(int nodes) {
        return Math.min(maxUnavailable, nodes - minServing);
    }
}
