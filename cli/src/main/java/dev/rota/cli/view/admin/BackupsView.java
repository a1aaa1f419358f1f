package dev.rota.cli.view.admin;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.rollout.ReplacedDataView;
import dev.rota.summary.BackupTables;
import dev.rota.wire.operator.v1.BackupList;
import java.util.List;

/** Renders a table of backups, followed by any query problems. */
public final class BackupsView {
    private BackupsView() {}

    public static String text(BackupList backups, Page page) {
        Text text = new Text(page);
        if (backups.getBackupsList().isEmpty()) {
            text.line(BackupTables.none(backups));
        }
        text.add(BackupTables.of(backups, at -> TimeFormat.withAge(at, page)));
        ReplacedDataView.add(backups.getReplacedList(), List.of(), text);
        if (backups.getProblemsCount() > 0) {
            text.heading("Problems");
            backups.getProblemsList().forEach(problem -> text.paragraph(2, TextWidth.printable(problem)));
        }
        return text.toString();
    }
}
