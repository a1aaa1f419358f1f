package dev.rota.cli.view.rollout;

import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.LongWait;
import java.util.ArrayList;
import java.util.List;

/** Renders a service that is down, and the causes of long waits. */
final class WaitView {
    private WaitView() {}

    /** No line if the service is not known to be down. */
    static List<String> serviceDown(String cause, Page page) {
        return cause.isEmpty() ? List.of() : wrapped("SERVICE DOWN: " + cause, Tone.BAD, page);
    }

    /** The conditions, each with the end of its log, in about {@code rows} lines. The first condition is always shown. */
    static List<String> lines(List<LongWait> waits, int rows, Page page) {
        List<String> lines = new ArrayList<>();
        for (LongWait wait : waits) {
            lines.addAll(wrapped(
                    wait.getNode() + " waits in " + wait.getPhase() + ": " + wait.getCondition(), Tone.WARN, page));
            List<String> log = wait.getLogList().stream()
                    .flatMap(line -> TextWidth.wrap(TextWidth.printable(line), Math.max(20, page.width() - 4)).stream())
                    .map(line -> "  | " + line)
                    .toList();
            int shown = Math.min(log.size(), rows - lines.size() - 1);
            if (shown > 0) {
                lines.add("the product's log on " + TextWidth.printable(wait.getLogNode()) + " ends with:");
                lines.addAll(log.subList(log.size() - shown, log.size()));
            }
            if (lines.size() >= rows) {
                break;
            }
        }
        return lines;
    }

    private static List<String> wrapped(String text, Tone tone, Page page) {
        return TextWidth.wrap(TextWidth.printable(text), page.width()).stream()
                .map(line -> page.paint(tone, line))
                .toList();
    }
}
