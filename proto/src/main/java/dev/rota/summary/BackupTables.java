package dev.rota.summary;

import static dev.rota.summary.Section.name;
import static dev.rota.summary.Section.number;
import static dev.rota.summary.Section.prose;
import static dev.rota.summary.Section.result;

import com.google.protobuf.Timestamp;
import dev.rota.contract.text.ProgressText;
import dev.rota.internal.restic.Snapshot;
import dev.rota.summary.Section.Emphasis;
import dev.rota.wire.operator.v1.BackupCopy;
import dev.rota.wire.operator.v1.BackupDrill;
import dev.rota.wire.operator.v1.BackupList;
import dev.rota.wire.operator.v1.NodeBackup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The backups on the nodes, their copies in each repository, and the last drills. */
public final class BackupTables {
    private BackupTables() {}

    /** What stands in place of the first table if the nodes have no backups. */
    public static String none(BackupList list) {
        if (list.getCopiesCount() > 0) {
            return "No backups on the nodes.";
        }
        return list.getProblemsCount() == 0 ? "No backups." : "The backups could not be listed.";
    }

    public static List<Section> of(BackupList list, Function<Timestamp, String> time) {
        List<Section> tables = new ArrayList<>(List.of(backups(list, time)));
        Map<String, Section> copies = new LinkedHashMap<>();
        for (BackupCopy copy : list.getCopiesList()) {
            NodeBackup b = copy.getBackup();
            copies.computeIfAbsent(copy.getRepository(), BackupTables::repository)
                    .row(
                            b.getNode(),
                            copy.getForeign() ? "(another installation)" : b.getHop(),
                            time.apply(b.getAt()),
                            b.getVersion(),
                            ProgressText.size(b.getSizeBytes()),
                            Snapshot.shortId(copy.getSnapshot()));
        }
        tables.addAll(copies.values());
        tables.add(drills(list, time));
        return tables;
    }

    private static Section backups(BackupList list, Function<Timestamp, String> time) {
        Section table = new Section(
                "",
                name("node"),
                name("backup"),
                name("created"),
                name("version"),
                number("size"),
                number("files"),
                name("SHA-256"),
                result("verified"),
                prose("path"));
        for (NodeBackup b : list.getBackupsList()) {
            boolean damaged = !b.getProblem().isEmpty();
            Emphasis ifIntact = b.getVerified() ? Emphasis.PLAIN : Emphasis.WARN;
            String verified = b.getVerified() ? "read back" : "no";
            table.row(
                    damaged ? Emphasis.BAD : ifIntact,
                    false,
                    b.getNode(),
                    b.getHop(),
                    b.hasAt() ? time.apply(b.getAt()) : "",
                    b.getVersion(),
                    ProgressText.size(b.getSizeBytes()),
                    Long.toString(b.getFiles()),
                    Abbreviations.id(b.getSha256()),
                    damaged ? b.getProblem() : verified,
                    b.getPath());
        }
        return table;
    }

    private static Section repository(String name) {
        return new Section(
                "Copies in " + name,
                name("node"),
                name("backup"),
                name("created"),
                name("version"),
                number("size"),
                name("snapshot"));
    }

    private static Section drills(BackupList list, Function<Timestamp, String> time) {
        Section table = new Section(
                "Drills",
                name("cluster"),
                name("drill"),
                result("result"),
                name("backup"),
                number("restore"),
                prose("details"));
        for (BackupDrill drill : list.getDrillsList()) {
            table.row(
                    drill.getOutcome().equals("failed") ? Emphasis.BAD : Emphasis.PLAIN,
                    false,
                    drill.getCluster(),
                    time.apply(drill.getAt()),
                    drill.getOutcome(),
                    drill.getBackup(),
                    drill.getRestoreMs() == 0 ? "" : Durations.elapsed(Duration.ofMillis(drill.getRestoreMs())),
                    drill.getSentence());
        }
        return table;
    }
}
