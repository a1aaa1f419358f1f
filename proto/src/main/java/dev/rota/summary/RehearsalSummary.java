package dev.rota.summary;

import dev.rota.contract.RefusalCode;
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
    private RehearsalSummary() {}

    /** Such as {@code passed} or {@code failed in migrate}. */
    public static String state(Rehearsal r) {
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
        return answer(
                hop, hop.getTogether(), "old and new nodes work together", "old and new nodes do not work together");
    }

    /** Whether a rollback can keep the data. Empty for a hop whose new release did not start. */
    public static String rollback(RehearsalHopReport hop) {
        return answer(
                hop,
                hop.getRollback(),
                "the old release works on the new data, and no row was rewritten",
                "needs the backup");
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
            parts.add(schemaSummary(r.getHopsList().stream()
                    .filter(hop -> plan.getPathList().containsAll(List.of(hop.getFrom(), hop.getTo())))
                    .toList()));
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
