package dev.rota.coordinator.plan;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.CountOrPercent;
import dev.rota.coordinator.domain.RolloutOptions;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.Optional;

/**
 * How many nodes may be out of service at once, as numbers.
 *
 * @param maxUnavailable at most so many are out of service
 * @param minServing at least so many serve
 * @param maxAsked how it was asked for where it was a percentage, else empty
 * @param minAsked likewise
 */
record Bounds(int maxUnavailable, int minServing, String maxAsked, String minAsked) {
    /** Resolves the options for a cluster of that size. */
    static Bounds of(RolloutOptions options, int nodes) {
        CountOrPercent max = options.maxUnavailable();
        CountOrPercent min = options.minServing();
        return new Bounds(max.atMost(nodes), min.atLeast(nodes), max.percentText(), min.percentText());
    }

    /** As it was asked for, with the number that means. */
    String max() {
        return maxAsked.isEmpty() ? "" + maxUnavailable : maxAsked + " (" + maxUnavailable + ")";
    }

    /** Likewise. */
    String min() {
        return minAsked.isEmpty() ? "" + minServing : minAsked + " (" + minServing + ")";
    }

    /** Why nodes of a cluster of so many cannot take their turns within these bounds, if they cannot. */
    Optional<Refused> refused(int nodes) {
        if (maxUnavailable < 1) {
            return Optional.of(new Refused(
                    RefusalCode.MAX_UNAVAILABLE,
                    "a soft upgrade takes at least one node out of service at a time, --max-unavailable " + max()
                            + " forbids that: allow 1, or ask for --mode full-stop"));
        }
        return nodes - 1 < minServing
                ? Optional.of(new Refused(
                        RefusalCode.MIN_SERVING,
                        "with " + nodes + " nodes and one out of service only " + (nodes - 1) + " serve, fewer than "
                                + "--min-serving " + min()))
                : Optional.empty();
    }

    /** How many nodes of a cluster may be out of service at once, whatever else is asked. */
    int atOnce(int nodes) {
        return Math.min(maxUnavailable, nodes - minServing);
    }
}
