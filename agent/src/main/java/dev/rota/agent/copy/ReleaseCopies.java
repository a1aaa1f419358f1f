package dev.rota.agent.copy;

import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.ProgressMeter;
import dev.rota.contract.version.Version;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.Snapshot;
import dev.rota.internal.restic.SnapshotKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The snapshots with the programs of a node that no package installs. There is one for each release, so that an empty host needs no download.
 *
 * @param all the repository's snapshots, newest first
 */
public record ReleaseCopies(String node, String installation, List<Snapshot> all) {
    private static final String RELEASE = "release";

    public Optional<Snapshot> of(String version) {
        return own().filter(snapshot -> isOf(snapshot, version)).findFirst();
    }

    void copy(Restic restic, String version, SetupList list, Progress progress)
            throws IOException, InterruptedException {
        if (of(version).isPresent()) {
            return;
        }
        Map<String, String> tags = new TreeMap<>(SnapshotKind.NODE.tags(node));
        tags.putAll(Map.of(Restic.INSTALLATION, installation, RELEASE, version));
        try (ProgressMeter meter = progress.start("copying release " + version, 0)) {
            var unused = restic.backup(list.paths(SetupList.Item.RELEASE), list.excluded(), tags, meter::add);
        }
    }

    /** The newest stays in any case: an upgrade copies it before any backup has that release. */
    Stream<Snapshot> neededByNone(List<Copy> copies) {
        return own().skip(1)
                .filter(snapshot -> copies.stream()
                        .noneMatch(copy -> isOf(snapshot, copy.backup().getVersion())));
    }

    private Stream<Snapshot> own() {
        return all.stream()
                .filter(snapshot -> !snapshot.tag(RELEASE).isEmpty())
                .filter(snapshot -> SnapshotKind.NODE.owner(snapshot).equals(node))
                .filter(snapshot -> snapshot.tag(Restic.INSTALLATION).equals(installation));
    }

    private static boolean isOf(Snapshot snapshot, String version) {
        return Version.tryParse(snapshot.tag(RELEASE)).equals(Version.tryParse(version));
    }
}
