package dev.rota.agent.action.configuration;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.RememberedValue;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps the last good configuration, those of earlier releases, and the one on trial in a rollout. Thread-safe. */
public final class SnapshotStore {
    private static final int EARLIER_RELEASES = 8;

    private final Path directory;
    private final Path good;
    private final Path trial;

    public SnapshotStore(DataLayout places) {
        this.directory = places.data().resolve("configuration");
        this.good = directory.resolve("good");
        this.trial = directory.resolve("trial");
    }

    /** {@code trial} is what a rollout last gave the product, until the product is known to work with it. */
    record State(Optional<Snapshot> good, Optional<Snapshot> trial) {}

    synchronized State state() throws IOException {
        return new State(Snapshot.read(good), Snapshot.read(trial));
    }

    /** The last files with which that release was verified; if it is unknown, the last good ones. */
    synchronized Optional<Snapshot> of(String release) throws IOException {
        for (int age = 0; age <= EARLIER_RELEASES; age++) {
            Optional<Snapshot> found = Snapshot.read(file(age)).filter(s -> release.isEmpty() || s.isOf(release));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** The copy that the last good one has replaced. */
    synchronized Optional<Snapshot> previous() throws IOException {
        return Snapshot.read(directory.resolve("previous"));
    }

    /** The rollout whose files have replaced the {@link #previous} copy of this release; empty if none did. */
    synchronized String undoable(String release) throws IOException {
        String rollout = RememberedValue.read(replacedBy());
        return !rollout.isEmpty()
                        && previous()
                                .filter(s -> s.isOf(release) && s.unproven().isEmpty())
                                .isPresent()
                ? rollout
                : "";
    }

    /** The copy to which a node returns: that from before the {@code undone} rollout if it has one, and otherwise the release's. */
    synchronized Optional<Snapshot> before(String undone, String release) throws IOException {
        return !undone.isEmpty() && undone.equals(undoable(release)) ? previous() : of(release);
    }

    synchronized void beginTrial(Snapshot files) throws IOException {
        DurableFiles.directories(directory);
        files.write(trial);
    }

    /** Makes the files on trial the last good ones, if that rollout activated them. */
    synchronized void verified(String rollout) throws IOException {
        State now = state();
        if (now.trial().filter(s -> s.rollout().equals(rollout)).isPresent()) {
            replace(now, now.trial().orElseThrow());
        }
    }

    /** Stores the last good files and ends any trial, unless the state has changed since it was {@code seen}. */
    synchronized void replace(State seen, Snapshot files) throws IOException {
        if (!state().equals(seen)) {
            return;
        }
        DurableFiles.directories(directory);
        if (seen.good().filter(old -> !old.isOf(files.release())).isPresent()) {
            for (int age = EARLIER_RELEASES; age > 1; age--) {
                if (Files.exists(file(age - 1))) {
                    DurableFiles.move(file(age - 1), file(age));
                }
            }
            seen.good().orElseThrow().write(file(1));
        }
        if (seen.good().filter(old -> !old.files().equals(files.files())).isPresent()) {
            Files.deleteIfExists(replacedBy());
            seen.good().orElseThrow().write(directory.resolve("previous"));
            RememberedValue.write(replacedBy(), files.rollout());
        }
        files.write(good);
        Files.deleteIfExists(trial);
    }

    /** The file that names the last rollout which restored a copy. */
    Path restoredBy() {
        return directory.resolve("restored-by");
    }

    /** The directory for the files that restores have replaced. */
    Path rejected() {
        return directory.resolve("rejected");
    }

    /** The file with the groups of the product's process. */
    Path groups() {
        return directory.resolve("groups");
    }

    private Path replacedBy() {
        return directory.resolve("previous-replaced-by");
    }

    private Path file(int age) {
        return age == 0 ? good : directory.resolve("good." + age);
    }
}
