package dev.rota.coordinator.plan.path;

import dev.rota.contract.RefusalCode;
import java.util.List;

/** The hops between two versions, or the reason there is no path. */
public sealed interface PathResult {
    /**
     * The way.
     *
     * @param hops in order, each from where the one before ended; none when there is nowhere to go
     */
    record Found(List<Hop> hops) implements PathResult {
        /** Copies the hops. */
        public Found {
            hops = List.copyOf(hops);
        }
    }

    /**
     * No way.
     *
     * @param code PATH_FORBIDDEN or DOWNGRADE
     * @param sentence what is in the way and what to do next
     * @param instead the stepping stones to take, in order, each a version or its leading numbers; empty when there are none
     */
    record Refused(RefusalCode code, String sentence, List<String> instead) implements PathResult {
        /** Copies the stones. */
        public Refused {
            instead = List.copyOf(instead);
        }
    }
}
