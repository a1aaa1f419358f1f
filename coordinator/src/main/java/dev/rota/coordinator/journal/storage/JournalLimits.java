package dev.rota.coordinator.journal.storage;

import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.JournalFullException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The journal's size limits and timeouts.
 *
 * @param maxEntryBytes the largest accepted entry
 * @param segmentBytes the disk space preallocated for records at a time
 * @param snapshotBytes the size of records since the last snapshot that triggers the next one
 * @param maxLogBytes the log size at which appends are refused; reached if snapshots fail or the state is too large for them
 * @param diskFloorBytes the free disk space below which appends are refused and no snapshot is taken
 * @param appendTimeout after this an append fails with an unknown outcome
 * @param startTimeout how long a starting single-member journal waits to become leader
 */
public record JournalLimits(
        int maxEntryBytes,
        long segmentBytes,
        long snapshotBytes,
        long maxLogBytes,
        long diskFloorBytes,
        Duration appendTimeout,
        Duration startTimeout) {
    public static final JournalLimits DEFAULT = new JournalLimits(
            4 << 20, 4 << 20, 16 << 20, 1L << 30, 64L << 20, Duration.ofSeconds(10), Duration.ofSeconds(30));

    /**
     * Checks that an entry may be appended.
     *
     * @param path the journal's path, which prefixes error messages
     * @param logBytes the current size of the records
     * @throws JournalException if a limit would be exceeded
     */
    public void admit(Path path, int entryBytes, long logBytes, long freeBytes) throws JournalException {
        if (entryBytes > maxEntryBytes) {
            throw new JournalException(
                    "journal " + path + ": an entry of " + entryBytes + " bytes is bigger than " + maxEntryBytes);
        }
        if (logBytes + entryBytes > maxLogBytes) {
            throw new JournalFullException("journal " + path + ": full, it contains " + logBytes + " of at most "
                    + maxLogBytes + " bytes; no more changes are accepted; check the log for why no snapshot is taken");
        }
        if (freeBytes < diskFloorBytes) {
            throw new JournalFullException("journal " + path + " of the leader: only " + freeBytes
                    + " bytes are free on its disk, " + diskFloorBytes
                    + " are needed; free some space there, or let another coordinator lead"
                    + " (rota coordinators step-down); nothing is lost");
        }
    }
}
