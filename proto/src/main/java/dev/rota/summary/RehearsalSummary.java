package dev.rota.summary;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlanRehearsal;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RehearsalHopReport;
import dev.rota.wire.operator.v1.RehearsedAnswer;
import dev.rota.wire.operator.v1.RehearsedSchemaChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Describes a rehearsal, using only what the agent reported. */
public final class RehearsalSummary {
    /** The heading of a rehearsal in the state {@code passed} that answered a question with no. */
    public static final String WITH_FINDINGS = "found problems";

    private static final String APART = "old and new nodes do not work together";

    private RehearsalSummary() {}

    /** Whether the new release runs, but an answer is no. */
    public static boolean hasFindings(Rehearsal r) {
        return r.getState().equals("passed")
                && r.getHopsList().stream()
                        .anyMatch(hop -> !denials(hop).isEmpty()
                                || hop.getSchemaChangesList().stream()
                                        .anyMatch(RehearsedSchemaChange::getBreaksOldNodes));
    }

    private static List<String> denials(RehearsalHopReport hop) {
        List<String> parts = new ArrayList<>();
        if (hop.getTogether().getVerdict().equals("no")) {
            parts.add(APART);
        }
        if (hop.getRollback().getVerdict().equals("no")) {
            parts.add("a rollback needs the backup");
        }
        if (hop.getIntact().getVerdict().equals("no")) {
            parts.add(hop.getIntact().getCause());
        }
        return parts;
    }

    /** Such as {@code passed}, {@code found problems} or {@code failed in migrate}. */
    public static String state(Rehearsal r) {
        if (hasFindings(r)) {
            return WITH_FINDINGS;
        }
        return r.getState()
                + (r.getState().equals("failed") && !r.getFailedStage().isEmpty() ? " in " + r.getFailedStage() : "");
    }

    /** The stages that ran for a hop, and their results. */
    public static String stages(RehearsalHopReport hop) {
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

    /** Whether old and new nodes work together. Empty for a hop whose new release did not start. */
    public static String together(RehearsalHopReport hop) {
        return answer(hop, hop.getTogether(), "old and new nodes work together in the recipe's tests", APART);
    }

    /** Whether a rollback can keep the data. Empty for a hop whose new release did not start. */
    public static String rollback(RehearsalHopReport hop) {
        return answer(
                hop,
                hop.getRollback(),
                "the old release works on the new data, and no row was rewritten",
                "needs the backup");
    }

    /** How the census and the log compare with the control run. Empty if the agent did not report that. */
    public static String intact(RehearsalHopReport hop) {
        String cause = hop.getIntact().getCause();
        return switch (hop.getIntact().getVerdict()) {
            case "yes" -> "nothing is missing" + (cause.isEmpty() ? ", and the log has no new error" : "; " + cause);
            case "no" -> cause;
            default -> cause.isEmpty() ? "" : "unanswered: " + cause;
        };
    }

    private static String answer(RehearsalHopReport hop, RehearsedAnswer a, String yes, String no) {
        String words = switch (a.getVerdict()) {
            case "yes" -> yes;
            case "no" -> no;
            default -> "unanswered";
        };
        return hop.getStarted() ? words + (a.getCause().isEmpty() ? "" : ": " + a.getCause()) : "";
    }

    /** What is known about the schema, in a few words. */
    public static String schemaSummary(List<RehearsalHopReport> hops) {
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

    private static String count(int n, String noun) {
        return n + " " + noun + (n == 1 ? "" : "s");
    }

    /** The limits and findings of a plan's rehearsal, which belong with its state. */
    public static List<String> remarks(Plan plan) {
        PlanRehearsal rehearsal = plan.getRehearsal();
        Rehearsal r = rehearsal.getReport();
        List<String> parts = new ArrayList<>();
        if (r.hasOverride()) {
            parts.add("overridden by " + r.getOverride().getBy() + ": "
                    + r.getOverride().getReason());
        }
        if (r.getState().equals("failed")
                && !r.hasOverride()
                && !RefusalCode.REHEARSAL_FAILED.matches(rehearsal.getObstacleCode())) {
            parts.add("the failure concerns another hop or revision of the recipe");
        }
        if (r.getState().equals("passed")) {
            List<RehearsalHopReport> hops = r.getHopsList().stream()
                    .filter(hop -> plan.getPathList().containsAll(List.of(hop.getFrom(), hop.getTo())))
                    .toList();
            hops.forEach(hop -> parts.addAll(denials(hop)));
            parts.add(schemaSummary(hops));
            List<String> leftOut = new ArrayList<>(rehearsal.getNotCoveredList());
            leftOut.addAll(r.getLeftOutList());
            if (!leftOut.isEmpty()) {
                parts.add("left out: " + String.join("; ", leftOut));
            }
        }
        return parts;
    }

    private static String time(long ms) {
        return Durations.elapsed(Duration.ofMillis(ms));
    }
}
