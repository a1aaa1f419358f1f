package dev.rota.cli.view.rollout;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Units;
import dev.rota.wire.operator.v1.ReplacedData;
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
            text.paragraph(
                            2,
                            TextWidth.printable(data.getNode() + ", by " + data.getRollout()) + ": "
                                    + Units.size(data.getSizeBytes()) + ", kept until "
                                    + TimeFormat.full(data.getKeepUntil()))
                    .line("    " + TextWidth.printable(data.getPath()));
        }
        notes.forEach(note -> text.paragraph(2, TextWidth.printable(note)));
    }
}
