package dev.rota.agent.copy;

import com.google.protobuf.Timestamp;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.Snapshot;
import dev.rota.internal.restic.SnapshotKind;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupCopy;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The tags that describe a backup in a repository, so that a list needs nothing else. */
public final class CopyTags {
    public static final String NODE = "node";
    public static final String RECIPE = "recipe";
    /** Set if the snapshot has the node's setup. */
    public static final String SETUP = "setup";
    /** The number of files and directories, and their bytes, which reveal a snapshot that is incomplete. */
    static final String CONTENT = "content";

    private CopyTags() {}

    static Map<String, String> of(Backup backup, String holder) {
        Map<String, String> tags = new TreeMap<>(SnapshotKind.NODE.tags(backup.getNode()));
        tags.putAll(Map.of(
                "backup",
                backup.getHop(),
                "holder",
                holder,
                "version",
                backup.getVersion(),
                "made",
                Instant.ofEpochSecond(
                                backup.getAt().getSeconds(), backup.getAt().getNanos())
                        .toString(),
                "sha256",
                backup.getSha256(),
                "bytes",
                Long.toString(backup.getSizeBytes()),
                "files",
                Long.toString(backup.getFiles())));
        return tags;
    }

    /** Empty if the tags are not as Rota writes them, for example after {@code restic tag}. */
    public static Optional<BackupCopy> read(Snapshot snapshot, String installation) {
        String hop = snapshot.tag("backup");
        boolean valid = hop.matches("[\\w-][\\w.-]{0,70}\\.\\d{1,3}(\\.back)?")
                && snapshot.tag("sha256").matches("[0-9a-f]{64}")
                && Stream.of(NODE, "holder", "version")
                        .allMatch(name -> snapshot.tag(name).matches("[\\w.+~:@-]{1,128}"));
        try {
            Instant made = Instant.parse(snapshot.tag("made"));
            Backup.Builder backup = Backup.newBuilder()
                    .setHop(hop)
                    .setRollout(hop.substring(0, Math.max(0, hop.lastIndexOf('.'))))
                    .setNode(snapshot.tag(NODE))
                    .setVersion(snapshot.tag("version"))
                    .setSha256(snapshot.tag("sha256"))
                    .setVerified(true)
                    .setAt(Timestamp.newBuilder()
                            .setSeconds(made.getEpochSecond())
                            .setNanos(made.getNano()))
                    .setSizeBytes(Long.parseLong(snapshot.tag("bytes")))
                    .setFiles(Long.parseLong(snapshot.tag("files")));
            return Optional.of(BackupCopy.newBuilder()
                            .setBackup(backup)
                            .setSnapshot(snapshot.id())
                            .setHolder(snapshot.tag("holder"))
                            .setForeign(!snapshot.tag(Restic.INSTALLATION).equals(installation))
                            .build())
                    .filter(copy -> valid);
        } catch (DateTimeException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
