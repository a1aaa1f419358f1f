package dev.rota.cli.view.rollout;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import java.time.Instant;

/**
 * One line in a rollout's event log.
 *
 * @param node the node, or {@code -} for the whole rollout
 * @param subject the phase, or {@code gate}, {@code turn} (a node's whole turn) or {@code rollout}
 * @param outcome a step's outcome or a state
 * @param note the duration or the current activity; may be empty
 */
public record RolloutChange(Instant at, String node, String subject, String outcome, String note) {
    private static final int SUBJECT_WIDTH = 8;
    private static final int OUTCOME_WIDTH = 9;

    /** {@code 12:00:05Z  n2  leave     done       2.19s}; columns two spaces apart, the node's as wide as the widest name of the rollout. */
    public String line(int nodeWidth, Page page) {
        String line = TimeFormat.clock(at) + "  " + TextWidth.pad(TextWidth.orDash(node), nodeWidth) + "  "
                + TextWidth.pad(subject, SUBJECT_WIDTH) + "  "
                + page.paint(Tone.of(outcome), TextWidth.orDash(outcome));
        if (note.isEmpty()) {
            return line;
        }
        return line + " ".repeat(Math.max(0, OUTCOME_WIDTH - TextWidth.width(outcome))) + "  " + note;
    }
}
