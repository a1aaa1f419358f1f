package dev.rota.coordinator.journal.storage;

import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A new start of a cluster after a restore or recovery, with one voter.
 *
 * @param origin the cluster that it continues
 * @param number its first term and index. It is taken from the clock, in milliseconds, because it must exceed whatever
 *     the lost coordinators reached, even if an earlier restore used the same backup
 */
public record Generation(String origin, long number) {
    /** Added to the highest known term or index, in case the clock is behind. */
    private static final long MARGIN = 1000;

    /** The generation that follows a journal with this cluster, term and last index. */
    public static Generation after(String cluster, long term, long index, Instant now) {
        return new Generation(
                cluster.isEmpty() ? UUID.randomUUID().toString() : Roster.origin(cluster),
                Math.max(now.toEpochMilli(), Math.max(term, index) + MARGIN));
    }

    /**
     * Replaces the contents of a journal, which may be empty, with this generation. The snapshot holds both the state
     * and the voters and is renamed into place, so a crash leaves either the old records or the new generation.
     */
    public void start(JournalFiles files, String name, byte[] state, String path) throws IOException, JournalException {
        MemberIdentity identity =
                MemberIdentity.open(files, name, UUID.randomUUID().toString(), path);
        Roster alone = new Roster(origin + "@" + number, new TreeMap<>(Map.of(name, identity.incarnation())));
        try (RecordLog log = RecordLog.open(files, JournalLimits.DEFAULT.segmentBytes())) {
            log.vote(number, null);
            log.install(new Snapshot(number, number, alone, state));
        }
        identity.begun(alone).store(files);
        files.delete(Tombstone.FILE);
    }
}
