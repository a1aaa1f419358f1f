package dev.rota.summary;

import com.google.protobuf.Timestamp;
import dev.rota.summary.Section.Emphasis;
import dev.rota.wire.operator.v1.Approver;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.NodeScope;
import dev.rota.wire.operator.v1.Plan;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The facts that an operator must see before approving or applying a plan. With {@code complete}, no list is abbreviated. */
public final class PlanFacts {
    /** A lane with one of these phases is a node's turn. */
    private static final Set<String> TURN_PHASES = Set.of("stop", "install", "reload", "start", "undrain");

    private static final int SUMMARY_NODES = 8;

    private PlanFacts() {}

    /** What it changes, and on which nodes. */
    public static Section scope(Plan plan, boolean complete) {
        Section facts = new Section("");
        PlanSummary.images(plan).forEach(change -> facts.fact("image", change));
        return facts.fact("migrations", String.join(" ", plan.getMigrationsList()))
                .fact("nodes", order(plan, complete))
                .fact("left out", leftOut(plan.getScope(), complete))
                .fact("pauses", pauses(plan))
                .fact("commands", PlanSummary.turnCommands(plan));
    }

    /** What it rests on, what it costs, and how it can be undone. */
    public static Section consequences(Plan plan) {
        Section facts = new Section("")
                .fact("quorum", quorum(plan))
                .fact("defaults", String.join(", ", plan.getFromDefaultsList()))
                .fact("assumed", pairs(plan.getAssumedMap()))
                .fact("override", plan.getOverride())
                .fact("again", plan.getAgain());
        if (plan.getBatchesCount() == 0) {
            return facts;
        }
        boolean finalizes = plan.getFinalization().equals("planned");
        return facts.fact("duration", PlanSummary.duration(plan))
                .fact("downtime", DowntimeForecast.of(plan))
                .fact("also stops", PlanSummary.neighbours(plan))
                .fact("smoke tests", PlanSummary.smokeTests(plan))
                .fact("untested", plan.getOversight().getUntested())
                .fact("census", PlanSummary.census(plan))
                .fact("on failure", PlanSummary.failure(plan))
                .fact(RollbackStatement.recovers(plan) ? "data" : "rollback", RollbackStatement.of(plan))
                .fact("storage", String.join("; ", DataStatement.of(plan)))
                .fact("restore", plan.getReplacedData())
                .fact("evidence", PlanSummary.evidence(plan))
                .fact("finalize", finalization(plan), finalizes ? Emphasis.WARN : Emphasis.PLAIN);
    }

    /** Whether it is approved, and by whom. */
    public static Section approval(Plan plan, Function<Timestamp, String> time) {
        List<String> parts = new ArrayList<>();
        PlanSummary.rejection(plan).ifPresent(parts::add);
        if (PlanSummary.needsApproval(plan)) {
            parts.add(plan.getDryRun() ? "required" : "required from an operator other than " + plan.getCreatedBy());
        }
        for (Approver approver : plan.getApproval().getApproversList()) {
            parts.add("approved by " + approver.getName() + " at " + time.apply(approver.getAt())
                    + (approver.getRevoked() ? ", who has since been revoked" : ""));
        }
        Emphasis emphasis = plan.getApproval().getApproved() ? Emphasis.GOOD : Emphasis.WARN;
        return new Section("").fact("approval", String.join("; ", parts), emphasis);
    }

    static String pairs(Map<String, String> values) {
        return new TreeMap<>(values).entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    /** The nodes of the first hop: by turns in a soft rollout, else as a list. */
    private static String order(Plan plan, boolean complete) {
        Hop hop = plan.getHops(0);
        List<List<String>> turns = PlanSummary.batches(plan, hop).stream()
                .map(batch -> batch.getLanesList().stream()
                        .filter(lane -> lane.getPhasesList().stream().anyMatch(TURN_PHASES::contains))
                        .map(Lane::getNode)
                        .toList())
                .filter(turn -> !turn.isEmpty())
                .distinct()
                .toList();
        List<String> nodes = turns.stream().flatMap(List::stream).distinct().toList();
        if (!hop.getMode().equals("soft")) {
            return Abbreviations.names(nodes, complete);
        }
        return nodes.size() > SUMMARY_NODES
                ? nodes.size() + " in " + turns.size() + " turns: " + Abbreviations.names(nodes, complete)
                : turns.stream().map(turn -> String.join(" and ", turn)).collect(Collectors.joining(", then "));
    }

    /** Where the rollout pauses automatically. */
    private static String pauses(Plan plan) {
        if (plan.getPausesBeforeCount() == 0) {
            return "";
        }
        Set<String> canaries = new LinkedHashSet<>();
        plan.getOrderList().stream().filter(p -> p.getWhy().equals("canary")).forEach(p -> canaries.add(p.getNode()));
        if (canaries.isEmpty()) {
            return "before the service is closed; continue with 'rota rollouts resume'";
        }
        return "after the " + (canaries.size() == 1 ? "canary " : "canaries ")
                + Abbreviations.names(List.copyOf(canaries), false)
                + (plan.getPausesBeforeCount() > 1 ? ", in every hop" : "") + "; continue with 'rota rollouts resume'";
    }

    /** The nodes that are left out, and those of them that reported no version; empty if there are none. */
    static String leftOut(NodeScope scope, boolean complete) {
        if (scope.getLeftOutCount() == 0) {
            return "";
        }
        String names = Abbreviations.names(scope.getLeftOutList(), complete);
        String down = scope.getAbsentList().equals(scope.getLeftOutList())
                ? " (stopped or unknown)"
                : scope.getAbsentCount() == 0
                        ? ""
                        : " (stopped or unknown: " + Abbreviations.names(scope.getAbsentList(), complete) + ")";
        return names
                + down
                + (scope.getLeftOutCount() == 1
                        ? ": not changed, stays on its version"
                        : ": not changed, stay on their version");
    }

    /** The checks that precede each turn of a soft hop; empty if there are none. */
    private static String quorum(Plan plan) {
        if (plan.getHopsList().stream().noneMatch(hop -> hop.getMode().equals("soft"))
                || List.of("reload", "finalize").contains(plan.getOperation())) {
            return "";
        }
        List<String> rules = new ArrayList<>();
        if (plan.getQuorum()) {
            rules.add("a majority of the members must stay up");
        }
        if (plan.getOkToStop()) {
            rules.add("the product must agree to the stop");
        }
        return rules.isEmpty() ? "" : "before each turn: " + String.join(", and ", rules);
    }

    private static String finalization(Plan plan) {
        boolean irreversible = plan.getBatchesList().stream()
                .anyMatch(batch -> batch.getReversibility().equals("irreversible"));
        return switch (plan.getFinalization()) {
            case "planned" -> "the point of no return: runs once, when every node runs " + plan.getTo();
            case "deferred" ->
                "deferred: 'rota rollouts finalize' will be the point of no return"
                        + (irreversible ? "; deferring it does not keep a rollback possible" : "");
            case "waiting" -> "not in this plan: it waits until the nodes left out run " + plan.getTo();
            default -> "";
        };
    }
}
