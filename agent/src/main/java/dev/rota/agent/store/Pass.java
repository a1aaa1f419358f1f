package dev.rota.agent.store;

import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * How one walk of a tree stores it.
 *
 * @param settling files that changed more recently get no stamp, and so are read again by the next pass
 * @param finished no program has the files open
 * @param parallel whether it may use all processors
 * @param progress receives the number of bytes read
 */
public record Pass(
        Purpose purpose,
        Duration settling,
        boolean finished,
        boolean parallel,
        long diskFloorBytes,
        LongConsumer progress) {
    /** A precopy omits a file that it cannot read whole, and a backup fails. */
    public enum Purpose {
        /** Also inspects the objects that it keeps. */
        PRECOPY,
        /** Catches up with the changes during a long precopy. */
        REPEATED_PRECOPY,
        BACKUP
    }

    boolean inspects() {
        return purpose == Purpose.PRECOPY;
    }
}
