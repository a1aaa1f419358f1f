package dev.rota.cli.view.rehearsal;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RehearsalHopReport;
import dev.rota.wire.operator.v1.RehearsedSchemaChange;
import java.time.Duration;
import java.util.List;

/** Renders the report of a rehearsal. It names only what the agent says it did. */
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
                    hop.getFrom() + " -> " + hop.getTo() + (tried ? ": " + stages(hop) : ""));
        }
        text.field("left out", String.join("; ", r.getLeftOutList()));
    }

    private static String result(Rehearsal r) {
        if (!r.hasEndedAt()) {
            return r.getState() + (r.getProgress().isEmpty() ? "" : ": " + r.getProgress());
        }
        return state(r) + " after " + Units.elapsed(TimeFormat.between(r.getStartedAt(), r.getEndedAt()))
                + (r.getMessage().isEmpty() || r.getMessage().equals("the rehearsal passed")
                        ? ""
                        : ": " + r.getMessage())
                + (r.getCode().isEmpty() ? "" : " [" + r.getCode() + "]");
    }

    /** Such as {@code passed} or {@code failed in migrate}. */
    static String state(Rehearsal r) {
        return r.getState()
                + (r.getState().equals("failed") && !r.getFailedStage().isEmpty() ? " in " + r.getFailedStage() : "");
    }

    static Tone tone(Rehearsal r) {
        return switch (r.getState()) {
            case "passed" -> Tone.GOOD;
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

    private static String stages(RehearsalHopReport hop) {
        if (!hop.getBegun()) {
            return "not reached";
        }
        int sql = hop.getSqlStatements();
        return String.join(
                ", ",
                (hop.getMigrated() ? "migrated in " + time(hop.getMigrateMs()) : "not migrated")
                        + (sql == 0 ? "" : " (given " + count(sql, "SQL statement") + ")"),
                hop.getStarted() ? "started in " + time(hop.getStartMs()) : "not started",
                hop.getVerified() ? "verified" : "not verified",
                hop.getStarted() || hop.getSchemaChangesCount() > 0 || !hop.getSchemaCompared()
                        ? schemaSummary(List.of(hop))
                        : "no schema change before the failure");
    }

    /** What is known about the schema, in a few words. */
    static String schemaSummary(List<RehearsalHopReport> hops) {
        List<RehearsalHopReport> compared =
                hops.stream().filter(RehearsalHopReport::getSchemaCompared).toList();
        if (compared.stream()
                .flatMap(hop -> hop.getSchemaChangesList().stream())
                .anyMatch(RehearsedSchemaChange::getBreaksOldNodes)) {
            return "the new schema breaks old nodes";
        }
        if (compared.isEmpty() || compared.size() < hops.size()) {
            return compared.isEmpty() ? "schema not compared" : "schema not compared in every hop";
        }
        int changes = compared.stream()
                .mapToInt(hop -> hop.getSchemaChangesCount() + hop.getSchemaChangesOmitted())
                .sum();
        return changes == 0 ? "schema unchanged" : count(changes, "schema change") + ", none known to break old nodes";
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

    private static String count(int n, String noun) {
        return n + " " + noun + (n == 1 ? "" : "s");
    }

    private static String time(long ms) {
        return Units.elapsed(Duration.ofMillis(ms));
    }
}
