package dev.rota.cli.view.rollout;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Units;
import dev.rota.wire.operator.v1.ReplacedData;
import dev.rota.wire.operator.v1.ReplacedDataChange;
import java.util.List;

/** Renders where restores have put the data that they replaced. */
public final class ReplacedDataView {
    private ReplacedDataView() {}

    /** Each path has a line of its own and is never folded, so that it can be copied. */
    public static void add(List<ReplacedData> kept, List<String> notes, Text text) {
        if (kept.isEmpty() && notes.isEmpty()) {
            return;
        }
        text.heading("Replaced data");
        for (ReplacedData data : kept) {
            String copy = data.getCopy().isEmpty() ? data.getRollout() : data.getCopy();
            text.paragraph(
                            2,
                            TextWidth.printable(data.getNode() + ", by " + copy) + ": "
                                    + (data.getComplete() ? "the complete copy, " : "")
                                    + Units.size(data.getSizeBytes()) + ", kept until "
                                    + (data.getUntilDiscarded()
                                            ? "it is discarded"
                                            : TimeFormat.full(data.getKeepUntil())))
                    .line("    " + TextWidth.printable(data.getPath()));
            if (!data.getBeyond().isEmpty()) {
                text.paragraph(4, "beyond the restored data: " + TextWidth.printable(data.getBeyond()));
            }
            if (data.getMergeable()) {
                text.line("    to return that: "
                        + TextWidth.printable("rota nodes merge-data " + data.getNode() + " " + copy));
            }
        }
        notes.forEach(note -> text.paragraph(2, TextWidth.printable(note)));
    }

    /** What a merge or a discard has done. */
    public static String change(ReplacedDataChange change, Page page) {
        Text text = new Text(page);
        change.getLinesList().forEach(line -> text.paragraph(0, TextWidth.printable(line)));
        if (!change.getError().isEmpty()) {
            text.paragraph(0, TextWidth.printable("failed: " + change.getError()));
        }
        return text.toString();
    }
}
