package dev.rota.coordinator.plan.path;

import dev.rota.contract.protocol.RefusalCode;
import java.util.List;

/** The hops between two versions, or the reason there is no path. */
public sealed interface PathResult {
    /**
     * A path.
     *
     * @param hops in order, each starting where the previous one ends; empty if the versions are equal
     */
    record Found(List<Hop> hops) implements PathResult {
        public Found {
            hops = List.copyOf(hops);
        }
    }

    /**
     * There is no path.
     *
     * @param code PATH_FORBIDDEN or DOWNGRADE
     * @param sentence the obstacle and the next step
     * @param instead the stepping stones to take, in order, each a version or its leading numbers; empty when there are none
     */
    record Refused(RefusalCode code, String sentence, List<String> instead) implements PathResult {
        public Refused {
            instead = List.copyOf(instead);
        }
    }
}
