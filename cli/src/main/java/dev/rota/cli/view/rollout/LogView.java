package dev.rota.cli.view.rollout;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.LogChunk;

/** Renders step output, prefixing each line with its time, node and phase. */
public final class LogView {
    private LogView() {}

    public static String text(LogChunk chunk, Page page) {
        String time = chunk.hasAt() ? TimeFormat.clock(TimeFormat.instant(chunk.getAt())) : "-";
        String again = chunk.getAttempt() > 1 ? "#" + chunk.getAttempt() : "";
        String start = time + "  " + TextWidth.printable(chunk.getNode()) + "  "
                + TextWidth.pad(TextWidth.printable(chunk.getPhase()) + again, 10) + "  ";
        StringBuilder text = new StringBuilder();
        chunk.getText()
                .lines()
                .map(TextWidth::printable)
                .forEach(line -> text.append(
                                line.isBlank()
                                        ? page.paint(Tone.FAINT, start.stripTrailing())
                                        : page.paint(Tone.FAINT, start) + line.stripTrailing())
                        .append('\n'));
        return text.toString();
    }
}
