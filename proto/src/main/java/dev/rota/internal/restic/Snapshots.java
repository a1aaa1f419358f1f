package dev.rota.internal.restic;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a repository holds.
 *
 * @param all Rota's snapshots, newest first
 * @param unreadable the ids of snapshots that restic cannot load, also those of other programs
 */
public record Snapshots(List<Snapshot> all, List<String> unreadable) {
    /** Present if the list may lack one of Rota's snapshots. */
    public Optional<String> problem() {
        String ids = unreadable.stream().limit(5).map(Snapshot::shortId).collect(Collectors.joining(", "));
        return Optional.of("restic cannot read the snapshot" + (unreadable.size() > 1 ? "s " : " ") + ids)
                .filter(any -> !unreadable.isEmpty());
    }

    /** Fails if the newest snapshot may be among the unreadable ones. */
    public void requireComplete(Snapshot newest, String howToName) throws IOException {
        if (problem().isPresent()) {
            throw new IOException(problem().get() + ", which may be newer than " + Snapshot.shortId(newest.id())
                    + " of " + newest.time().truncatedTo(ChronoUnit.SECONDS) + "; try again, or accept that one with "
                    + howToName);
        }
    }
}
