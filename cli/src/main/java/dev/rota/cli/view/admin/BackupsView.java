package dev.rota.cli.view.admin;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.cli.view.rollout.ReplacedDataView;
import dev.rota.internal.restic.Snapshot;
import dev.rota.summary.Durations;
import dev.rota.wire.operator.v1.BackupCopy;
import dev.rota.wire.operator.v1.BackupDrill;
import dev.rota.wire.operator.v1.BackupList;
import dev.rota.wire.operator.v1.NodeBackup;
import java.time.Duration;
import java.util.List;

/** Renders a table of backups, followed by any query problems. */
public final class BackupsView {
    private BackupsView() {}

    public static String text(BackupList backups, Page page) {
        Text text = new Text(page);
        if (backups.getBackupsList().isEmpty()) {
            text.line(
                    backups.getCopiesCount() > 0
                            ? "No backups on the nodes."
                            : backups.getProblemsCount() == 0 ? "No backups." : "The backups could not be listed.");
        } else {
            Table table = Table.of(
                    Column.left("NODE"),
                    Column.left("BACKUP"),
                    Column.left("CREATED"),
                    Column.left("VERSION"),
                    Column.right("SIZE"),
                    Column.right("FILES"),
                    Column.left("SHA-256"),
                    Column.folded("VERIFIED", 8),
                    Column.folded("PATH", 16));
            backups.getBackupsList()
                    .forEach(b -> table.row(
                            Cell.of(b.getNode()),
                            Cell.of(b.getHop()),
                            Cell.of(b.hasAt() ? TimeFormat.withAge(b.getAt(), page) : ""),
                            Cell.of(b.getVersion()),
                            Cell.of(Units.size(b.getSizeBytes())),
                            Cell.of(b.getFiles()),
                            Cell.of(IdFormat.shown(b.getSha256())),
                            verified(b),
                            Cell.of(b.getPath())));
            text.table(0, table);
        }
        backups.getCopiesList().stream()
                .map(BackupCopy::getRepository)
                .distinct()
                .forEach(repository -> copies(backups, repository, page, text));
        drills(backups, page, text);
        ReplacedDataView.add(backups.getReplacedList(), List.of(), text);
        if (backups.getProblemsCount() > 0) {
            text.heading("Problems");
            backups.getProblemsList().forEach(problem -> text.paragraph(2, TextWidth.printable(problem)));
        }
        return text.toString();
    }

    private static void copies(BackupList backups, String repository, Page page, Text text) {
        Table table = Table.of(
                Column.left("NODE"),
                Column.left("BACKUP"),
                Column.left("CREATED"),
                Column.left("VERSION"),
                Column.right("SIZE"),
                Column.left("SNAPSHOT"));
        for (BackupCopy copy : backups.getCopiesList()) {
            NodeBackup b = copy.getBackup();
            if (copy.getRepository().equals(repository)) {
                table.row(
                        Cell.of(b.getNode()),
                        Cell.of(copy.getForeign() ? "(another installation)" : b.getHop()),
                        Cell.of(TimeFormat.withAge(b.getAt(), page)),
                        Cell.of(b.getVersion()),
                        Cell.of(Units.size(b.getSizeBytes())),
                        Cell.of(Snapshot.shortId(copy.getSnapshot())));
            }
        }
        text.heading("Copies in " + repository);
        text.table(2, table);
    }

    private static void drills(BackupList backups, Page page, Text text) {
        if (backups.getDrillsCount() == 0) {
            return;
        }
        Table table = Table.of(
                Column.left("CLUSTER"),
                Column.left("DRILL"),
                Column.left("RESULT"),
                Column.left("BACKUP"),
                Column.right("RESTORE"),
                Column.folded("DETAILS", 24));
        for (BackupDrill drill : backups.getDrillsList()) {
            boolean failed = drill.getOutcome().equals("failed");
            table.row(
                    Cell.of(drill.getCluster()),
                    Cell.of(TimeFormat.withAge(drill.getAt(), page)),
                    failed ? Cell.of(drill.getOutcome(), Tone.BAD) : Cell.of(drill.getOutcome()),
                    Cell.of(drill.getBackup()),
                    Cell.of(
                            drill.getRestoreMs() == 0
                                    ? ""
                                    : Durations.elapsed(Duration.ofMillis(drill.getRestoreMs()))),
                    Cell.of(drill.getSentence()));
        }
        text.heading("Drills");
        text.table(2, table);
    }

    private static Cell verified(NodeBackup b) {
        if (!b.getProblem().isEmpty()) {
            return Cell.of(b.getProblem(), Tone.BAD);
        }
        return b.getVerified() ? Cell.of("read back") : Cell.of("no", Tone.WARN);
    }
}
