package dev.rota.cli.view.rehearsal;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.summary.RehearsalSummary;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RehearsalHopReport;
import dev.rota.wire.operator.v1.RehearsedSchemaChange;
import java.time.Duration;
import java.util.List;

/** Renders the report of a rehearsal, using only what the agent reported. */
public final class RehearsalView {
    private static final int OUTPUT_LINES = 20;
    private static final int HARMLESS_CHANGES = 20;

    private RehearsalView() {}

    public static String text(Rehearsal r, Page page) {
        Text text = new Text(page).line(page.paint(Tone.STRONG, "rehearsal " + r.getId()));
        fields(r, text);
        r.getHopsList().forEach(hop -> schema(hop, text));
        output(r, text);
        return text.toString();
    }

    static void fields(Rehearsal r, Text text) {
        text.field("cluster", r.getCluster() + " (" + r.getProduct() + "), on a copy of " + r.getNode())
                .field("started", TimeFormat.withAge(r.getStartedAt(), text.page()) + " by " + r.getStartedBy())
                .field("result", result(r), tone(r))
                .field("overridden", override(r));
        boolean tried =
                r.getRestored() || r.getState().equals("failed") || r.getState().equals("passed");
        if (tried) {
            text.field(
                    "backup",
                    r.getRestored()
                            ? "made in " + time(r.getBackupMs()) + ", restored in " + time(r.getRestoreMs())
                            : "not restored");
        }
        for (int i = 0; i < r.getHopsCount(); i++) {
            RehearsalHopReport hop = r.getHops(i);
            text.field(
                    r.getHopsCount() == 1 ? "change" : "hop " + (i + 1),
                    hop.getFrom() + " -> " + hop.getTo() + (tried ? ": " + RehearsalSummary.stages(hop) : ""));
            text.field("mixed", RehearsalSummary.together(hop))
                    .field("rollback", RehearsalSummary.rollback(hop))
                    .field("compared", RehearsalSummary.intact(hop));
        }
        text.field("left out", String.join("; ", r.getLeftOutList()));
    }

    private static String result(Rehearsal r) {
        if (!r.hasEndedAt()) {
            return r.getState() + (r.getProgress().isEmpty() ? "" : ": " + r.getProgress());
        }
        return RehearsalSummary.state(r) + " after "
                + Units.elapsed(TimeFormat.between(r.getStartedAt(), r.getEndedAt()))
                + (r.getMessage().isEmpty() || r.getMessage().equals("the rehearsal passed")
                        ? ""
                        : ": " + r.getMessage())
                + (r.getCode().isEmpty() ? "" : " [" + r.getCode() + "]");
    }

    static Tone tone(Rehearsal r) {
        return switch (r.getState()) {
            case "passed" -> RehearsalSummary.hasFindings(r) ? Tone.WARN : Tone.GOOD;
            case "failed" -> r.hasOverride() ? Tone.WARN : Tone.BAD;
            case "running" -> Tone.BUSY;
            default -> Tone.WARN;
        };
    }

    private static String override(Rehearsal r) {
        return r.hasOverride()
                ? "by " + r.getOverride().getBy() + " at "
                        + TimeFormat.full(r.getOverride().getAt()) + ": "
                        + r.getOverride().getReason()
                : "";
    }

    static void schema(RehearsalHopReport hop, Text text) {
        if (!hop.getSchemaCompared() || hop.getSchemaChangesCount() == 0) {
            return;
        }
        text.heading("Schema changes from " + hop.getFrom() + " to " + hop.getTo());
        int harmless = 0;
        int omitted = hop.getSchemaChangesOmitted();
        for (RehearsedSchemaChange c : hop.getSchemaChangesList()) {
            if (!c.getBreaksOldNodes() && ++harmless > HARMLESS_CHANGES) {
                omitted++;
            } else {
                text.item((c.getBreaksOldNodes() ? "BREAKS OLD NODES: " : "") + c.getObject() + " (" + c.getStore()
                        + ") " + c.getChange());
            }
        }
        if (omitted > 0) {
            text.item("and " + omitted + " more" + (harmless > HARMLESS_CHANGES ? "; see --output json" : ""));
        }
    }

    private static void output(Rehearsal r, Text text) {
        List<String> lines = r.getOutputTail().strip().lines().toList();
        if (!lines.isEmpty() && !r.getState().equals("passed")) {
            text.heading("End of the output");
            lines.subList(Math.max(0, lines.size() - OUTPUT_LINES), lines.size())
                    .forEach(line -> text.line(("  | " + TextWidth.printable(line)).stripTrailing()));
        }
    }

    private static String time(long ms) {
        return Units.elapsed(Duration.ofMillis(ms));
    }
}
