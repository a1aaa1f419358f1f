package dev.rota.agent.host;

import dev.rota.agent.action.archive.ArchiveTrees;
import dev.rota.agent.copy.CopyTags;
import dev.rota.agent.copy.NodeSetup;
import dev.rota.agent.copy.ReleaseCopies;
import dev.rota.agent.copy.SetupList;
import dev.rota.enrollment.LocalHost;
import dev.rota.file.DurableFiles;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.ResticSecrets;
import dev.rota.internal.restic.Snapshot;
import dev.rota.internal.restic.Snapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The snapshots of a repository that have a node's setup. */
final class SetupCopies {
    private static final Duration FOR_LISTS = Duration.ofMinutes(2);

    private final String repository;
    private final Restic restic;
    private final Snapshots listed;
    private final List<Snapshot> setups;

    SetupCopies(String repository, ResticSecrets secrets) throws IOException, InterruptedException {
        this.repository = repository;
        this.restic = new Restic(repository, secrets, Optional.empty());
        this.listed = restic.snapshots(FOR_LISTS);
        this.setups = listed.all().stream()
                .filter(snapshot -> snapshot.tag(CopyTags.SETUP).equals("yes"))
                .filter(snapshot -> CopyTags.read(snapshot, "").isPresent())
                .toList();
    }

    String repository() {
        return repository;
    }

    Snapshots listed() {
        return listed;
    }

    /** The snapshots of these nodes or ids; without any, the newest of each node whose copy was last made on a host of this name. */
    List<Snapshot> select(List<String> names) throws IOException {
        String host = LocalHost.name();
        List<String> wanted = !names.isEmpty()
                ? names
                : nodes(setups.stream()
                        .filter(snapshot -> snapshot.host().equals(host))
                        .filter(snapshot -> setups.stream()
                                .takeWhile(other -> !other.equals(snapshot))
                                .noneMatch(newer -> sameNode(newer, snapshot))));
        List<Snapshot> snapshots = new ArrayList<>();
        for (String name : wanted) {
            snapshots.add(select(name));
        }
        return snapshots;
    }

    static boolean sameNode(Snapshot one, Snapshot other) {
        return Stream.of(CopyTags.NODE, Restic.INSTALLATION)
                .allMatch(tag -> one.tag(tag).equals(other.tag(tag)));
    }

    private Snapshot select(String name) throws IOException {
        List<Snapshot> found = setups.stream()
                .filter(snapshot -> snapshot.tag(CopyTags.NODE).equals(name) || Snapshot.isNamedBy(snapshot.id(), name))
                .toList();
        if (found.isEmpty()) {
            throw unknown("there is no copy of " + name);
        }
        Map<String, Snapshot> newest = new LinkedHashMap<>();
        found.forEach(snapshot -> newest.putIfAbsent(snapshot.tag(Restic.INSTALLATION), snapshot));
        if (newest.size() > 1) {
            throw new IOException("several installations of Rota have a node " + name
                    + "; name one of their newest snapshots: "
                    + newest.values().stream()
                            .map(snapshot -> Snapshot.shortId(snapshot.id()) + " (" + snapshot.host() + ", "
                                    + snapshot.time().truncatedTo(ChronoUnit.SECONDS) + ")")
                            .collect(Collectors.joining(", ")));
        }
        Snapshot snapshot = found.get(0);
        if (!Snapshot.isNamedBy(snapshot.id(), name)) {
            listed.requireComplete(snapshot, "the argument " + Snapshot.shortId(snapshot.id()));
        }
        return snapshot;
    }

    IOException unknown(String problem) {
        return new IOException(problem
                + listed.problem().map(", and "::concat).orElse("")
                + (setups.isEmpty()
                        ? "; " + repository + " has no copy with a node's setup"
                        : "; name one of these nodes: " + String.join(", ", nodes(setups.stream()))));
    }

    private static List<String> nodes(Stream<Snapshot> snapshots) {
        return snapshots
                .map(snapshot -> snapshot.tag(CopyTags.NODE))
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether the copies show that the node's cluster has other nodes, which may still have the data. */
    boolean hasPeers(SetupCopy copy) {
        String node = copy.backup().getNode();
        return listed.all().stream()
                .filter(other ->
                        other.tag(Restic.INSTALLATION).equals(copy.snapshot().tag(Restic.INSTALLATION)))
                .flatMap(other -> CopyTags.read(other, "").stream())
                .filter(other -> SetupCopy.cluster(other.getBackup()).equals(copy.cluster()))
                .anyMatch(other -> !other.getBackup().getNode().equals(node)
                        || !other.getHolder().equals(node));
    }

    /** Fetches a setup into a new directory. */
    SetupCopy fetch(Snapshot snapshot, Path directory) throws IOException, InterruptedException {
        restic.restore(snapshot, List.of(NodeSetup.ENTRY, SetupList.ENTRY), directory, bytes -> {});
        return new SetupCopy(
                snapshot,
                CopyTags.read(snapshot, "").orElseThrow().getBackup(),
                directory.resolve(NodeSetup.ENTRY),
                SetupList.parse(DurableFiles.readText(directory.resolve(SetupList.ENTRY))
                        .orElse("")));
    }

    /** The snapshot with the programs of a copy's release. */
    Optional<Snapshot> release(SetupCopy copy) {
        return new ReleaseCopies(copy.backup().getNode(), copy.snapshot().tag(Restic.INSTALLATION), listed.all())
                .of(copy.backup().getVersion());
    }

    /** Fetches the unpacked archives of a copy into a new directory, and returns their parent. */
    Path fetchBackup(SetupCopy copy, Path directory) throws IOException, InterruptedException {
        restic.restore(copy.snapshot(), List.of(ArchiveTrees.ARCHIVES), directory, bytes -> {});
        return directory.resolve(ArchiveTrees.ARCHIVES);
    }

    void fetchWhole(Snapshot snapshot, Path directory) throws IOException, InterruptedException {
        restic.restore(snapshot, List.of(), directory, bytes -> {});
    }
}
