package dev.rota.agent.action.configuration;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * How the configuration files differ from the agent's copies.
 *
 * @param good the last good copy
 * @param trial the files that a rollout has activated, as long as its gates have not accepted them
 * @param edits the kind of change since the good copy, by path
 * @param changes the same, and also the changes since the trial
 * @param unchangedSinceTrial the files are edits that a rollout has activated, and nobody has touched them since
 * @param readAtStart the changed files that the running process has read when it started
 * @param startIsKnown the recipe can tell when the process started
 */
record EditedFiles(
        Snapshot good,
        Optional<Snapshot> trial,
        SortedMap<String, String> edits,
        SortedMap<String, String> changes,
        boolean unchangedSinceTrial,
        Set<String> readAtStart,
        boolean startIsKnown) {
    static EditedFiles of(CurrentFiles current, String release, Instant now) throws IOException, InterruptedException {
        Optional<Instant> started = current.processStart();
        Optional<Snapshot> trial = current.saved().trial();
        Snapshot good = current.saved().good().isPresent()
                ? current.saved().good().get()
                : firstCopy(current, release, started, now);
        SortedMap<String, String> edits = current.changesSince(Optional.of(good));
        SortedMap<String, String> changes = current.changesSince(trial);
        boolean unchangedSinceTrial = trial.isPresent() && changes.isEmpty() && !edits.isEmpty();
        changes.putAll(edits);

        // A process that is older than the copy has not read a file that differs from it, however old that file is.
        // The exception is a file that only the recipe has added to its list.
        boolean onlyAdded = changes.values().stream().allMatch(Snapshot.ADDED::equals);
        Optional<Instant> mayHaveReadAt =
                started.filter(at -> onlyAdded || at.isAfter(trial.orElse(good).taken()));
        return new EditedFiles(
                good,
                trial,
                edits,
                changes,
                unchangedSinceTrial,
                unchangedSince(changes.keySet(), mayHaveReadAt),
                started.isPresent());
    }

    /** The changed files that the product uses: those that it names, and those that it has read unless it reports a pending change. */
    Set<String> active(CurrentFiles.Status status) {
        Set<String> active = new TreeSet<>(status.active());
        if (status.pending().isEmpty()) {
            active.addAll(unchangedSinceTrial ? changes.keySet() : readAtStart);
        }
        active.retainAll(changes.keySet());
        return active;
    }

    /** False only if the process is known to have read none of the changes. */
    boolean mayBeLoaded() {
        return trial.isPresent() || !startIsKnown || !readAtStart.isEmpty();
    }

    /** Without a copy, the current files are taken as good. Those that are newer than the process are marked as unproven. */
    private static Snapshot firstCopy(CurrentFiles current, String release, Optional<Instant> started, Instant now)
            throws IOException {
        Set<String> newer = new TreeSet<>();
        for (Map.Entry<String, FileCopy> file : current.files().entrySet()) {
            if (started.isPresent()
                    && file.getValue().exists()
                    && FileCopy.time(Path.of(file.getKey()), "lastModifiedTime").isAfter(started.get())) {
                newer.add(file.getKey());
            }
        }
        return new Snapshot(release, "", now, newer, current.files());
    }

    /** The files that have not changed since the start. Unlike the time of modification, no copying tool can set the time of change. */
    private static Set<String> unchangedSince(Set<String> paths, Optional<Instant> started) throws IOException {
        Set<String> read = new TreeSet<>();
        for (String path : paths) {
            if (started.isPresent()
                    && FileCopy.time(Path.of(path), "unix:ctime").isBefore(started.get())) {
                read.add(path);
            }
        }
        return read;
    }
}
