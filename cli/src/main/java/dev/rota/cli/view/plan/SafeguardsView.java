package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.NodeScope;
import dev.rota.wire.operator.v1.Plan;
import java.util.ArrayList;
import java.util.List;

/** Renders the nodes that a plan leaves out, its quorum rule and its finalize phase. */
public final class SafeguardsView {
    private SafeguardsView() {}

    /** The nodes that are left out, and those of them that reported no version; empty if there are none. */
    public static String leftOut(NodeScope scope, boolean complete) {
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
    static String quorum(Plan plan) {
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

    static void addFinalize(Plan plan, Text text) {
        switch (plan.getFinalization()) {
            case "planned" ->
                text.field(
                        "finalize",
                        "the point of no return: runs once, when every node runs " + plan.getTo(),
                        Tone.WARN);
            case "deferred" ->
                text.field(
                        "finalize",
                        "deferred: 'rota rollouts finalize' will be the point of no return"
                                + (plan.getBatchesList().stream()
                                                .anyMatch(b ->
                                                        b.getReversibility().equals("irreversible"))
                                        ? "; deferring it does not keep a rollback possible"
                                        : ""));
            case "waiting" ->
                text.field("finalize", "not in this plan: it waits until the nodes left out run " + plan.getTo());
            default -> {}
        }
    }
}
