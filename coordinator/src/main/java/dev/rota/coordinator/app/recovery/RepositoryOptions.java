package dev.rota.coordinator.app.recovery;

import static dev.rota.internal.restic.SnapshotKind.COORDINATOR;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.enrollment.LocalHost;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.ResticSecrets;
import dev.rota.internal.restic.Snapshot;
import dev.rota.internal.restic.SnapshotKind;
import dev.rota.internal.restic.Snapshots;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Copies a coordinator's backup to a restic repository, and fetches it from there. */
final class RepositoryOptions {
    private static final String FILE = "coordinator.tar";
    private static final Duration FOR_LISTS = Duration.ofMinutes(2);

    @Option(names = "--repository", paramLabel = "REPOSITORY", description = "A restic repository for the backup.")
    private String repository = "";

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description = "The file with the repository's password and credentials. Default: /etc/rota/restic.env.")
    private Path secrets = ResticSecrets.DEFAULT_FILE;

    boolean given() {
        return !repository.isEmpty();
    }

    /** Copies a verified backup, and forgets this coordinator's snapshots beyond the newest {@code keep}, unless that is 0. */
    void copy(Backup backup, ConfigOutline config, String installation, int keep, PrintWriter out)
            throws IOException, InterruptedException {
        Restic restic = restic();
        String name = backup.manifest().coordinator();
        CoordinatorState state = backup.state().state();
        // Only the records of the joins say which nodes share a host.
        Inventory inventory = state.registry().inventory().applyTo(state.inventory());
        List<Snapshot> all = restic.snapshots(FOR_LISTS).all();
        new RepositoryUsers(repository, all, LocalHost.name()).requireLocal(name, inventory, config.copies());
        List<Snapshot> earlier = all.stream()
                .filter(snapshot -> COORDINATOR.matches(snapshot)
                        && COORDINATOR.owner(snapshot).equals(name)
                        && snapshot.tag(Restic.INSTALLATION).equals(installation))
                .toList();
        Map<String, String> tags = new LinkedHashMap<>(COORDINATOR.tags(name));
        tags.put(Restic.INSTALLATION, installation);
        long hosts = inventory.clusters().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(Inventory.Node::hostName)
                .distinct()
                .count();
        tags.put(SnapshotKind.HAS_PEERS, config.peers().isEmpty() ? "no" : "yes");
        tags.put(
                SnapshotKind.SINGLE_SERVER,
                hosts == 1 && state.calendar().globalPause().isEmpty() ? "yes" : "no");
        Path directory =
                Files.createTempDirectory(backup.file().toAbsolutePath().resolveSibling(""), ".rota-copy");
        try {
            Files.createLink(directory.resolve(FILE), backup.file());
            String id = restic.backup(directory, tags, bytes -> {}).id();
            OwnCopies.record(config.data());
            out.println("Copied it to " + repository + " as snapshot " + Snapshot.shortId(id) + ".");
        } finally {
            Files.deleteIfExists(directory.resolve(FILE));
            Files.delete(directory);
        }
        try {
            restic.forget(
                    earlier.stream().skip(keep == 0 ? earlier.size() : keep - 1).toList(), FOR_LISTS);
        } catch (IOException e) {
            out.println("warning: old copies were not removed: " + e.getMessage());
        }
    }

    /** Fetches a snapshot into a directory, and returns the backup's file. Without a name, it takes the newest. */
    Path fetch(Optional<String> named, Path directory, PrintWriter out) throws IOException, InterruptedException {
        Restic restic = restic();
        Map<String, Snapshot> newest = new LinkedHashMap<>();
        Snapshots listed = restic.snapshots(FOR_LISTS);
        listed.all().stream()
                .filter(COORDINATOR::matches)
                .filter(snapshot -> named.map(name -> Snapshot.isNamedBy(snapshot.id(), name)
                                || COORDINATOR.owner(snapshot).equals(name))
                        .orElse(true))
                .forEach(snapshot ->
                        newest.putIfAbsent(snapshot.tag(Restic.INSTALLATION) + COORDINATOR.owner(snapshot), snapshot));
        if (newest.size() != 1) {
            throw new IOException(
                    newest.isEmpty()
                            ? repository + " has no backup of " + named.orElse("a coordinator")
                                    + listed.problem().map(", or "::concat).orElse("")
                            : repository + " has backups of several coordinators; choose a snapshot with --from: "
                                    + newest.values().stream()
                                            .map(RepositoryOptions::describe)
                                            .collect(Collectors.joining(", ")));
        }
        Snapshot snapshot = newest.values().iterator().next();
        if (named.filter(name -> Snapshot.isNamedBy(snapshot.id(), name)).isEmpty()) {
            listed.requireComplete(snapshot, "--from " + Snapshot.shortId(snapshot.id()));
        }
        restic.restore(snapshot, List.of(), directory, bytes -> {});
        out.println("Fetched snapshot " + describe(snapshot) + ".");
        return directory.resolve(FILE);
    }

    private static String describe(Snapshot snapshot) {
        return Snapshot.shortId(snapshot.id()) + " (" + COORDINATOR.owner(snapshot) + " on " + snapshot.host() + ", "
                + snapshot.time().truncatedTo(ChronoUnit.SECONDS) + ")";
    }

    private Restic restic() throws IOException {
        return new Restic(repository, ResticSecrets.read(secrets), Optional.empty());
    }
}
