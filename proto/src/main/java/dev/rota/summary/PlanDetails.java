package dev.rota.summary;

import static dev.rota.summary.Durations.setting;
import static dev.rota.summary.Section.name;
import static dev.rota.summary.Section.number;
import static dev.rota.summary.Section.prose;
import static dev.rota.summary.Section.result;

import dev.rota.summary.Section.Emphasis;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Gate;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.MetricGate;
import dev.rota.wire.operator.v1.Oversight;
import dev.rota.wire.operator.v1.Place;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlannedGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The details of a plan: its settings, the work of each hop, and what it was made from. */
public final class PlanDetails {
    private PlanDetails() {}

    /** The gates and limits that watch the rollout. */
    public static Section settings(Plan plan) {
        Oversight o = plan.getOversight();
        Section facts = new Section("Settings")
                .fact("gate", gate(plan.getGate()))
                .fact("options", changedByOptions(plan))
                .fact("probe", o.hasProbe() ? PlanSummary.probe(o.getProbe()) : "")
                .fact("budget", budget(o));
        o.getBlockersList().forEach(blocker -> facts.fact("blocker", blocker.getName() + ": " + blocker.getWhat()));
        if (o.getBlockersCount() > 0) {
            facts.fact("blocked", "hold if a blocker stays active for " + setting(o.getBlockedLimitMs()));
        }
        if (o.getBetweenStableMs() > 0) {
            String stable = setting(o.getBetweenStableMs());
            facts.fact(
                    "between",
                    "the whole cluster must be healthy for " + stable + " before the next node is taken out");
        }
        if (plan.getOrderList().stream().anyMatch(place -> place.getWhy().equals("side-by-side"))) {
            facts.fact(
                    "parallel",
                    "if a node fails, the others of its turn finish if they have left or stopped, and otherwise wait");
        }
        for (PlannedGroup g : plan.getGroupsList()) {
            String nodes = String.join(", ", g.getNodesList());
            facts.fact("group", PlanSummary.group(g) + ": " + nodes + "; at least " + g.getMinServing() + " serving");
        }
        return facts.fact("detected", PlanFacts.pairs(plan.getDetectedMap()))
                .fact("recipe", plan.getRecipeDigest())
                .fact("modules", plan.getModulesSha256());
    }

    private static String changedByOptions(Plan plan) {
        return plan.getLimitsList().stream()
                .filter(limit -> limit.getSource().equals("option"))
                .map(limit -> limit.getName() + ": " + limit.getValue())
                .collect(Collectors.joining("; "));
    }

    private static String gate(Gate gate) {
        return "healthy for " + setting(gate.getStableMs()) + ", may fail for " + setting(gate.getRetryMs())
                + ", probed every " + setting(gate.getEveryMs()) + ", first after "
                + setting(gate.getWaitMs());
    }

    private static String budget(Oversight o) {
        List<String> limits = new ArrayList<>();
        if (o.hasDowntimeBudgetMs()) {
            limits.add("unavailable for at most " + setting(o.getDowntimeBudgetMs()));
        }
        if (o.hasFailedProbesBudget()) {
            limits.add("at most " + o.getFailedProbesBudget() + " probes may fail");
        }
        return limits.isEmpty() ? "" : String.join(", ", limits) + "; otherwise the rollout is held";
    }

    /** The metric gates, and when they are evaluated. With {@code complete}, their queries follow. */
    public static Section metricGates(Plan plan, boolean complete) {
        List<MetricGate> gates = plan.getOversight().getMetricGatesList();
        List<String> notes = new ArrayList<>();
        if (complete) {
            gates.forEach(gate -> gate.getQuery().lines().forEach(line -> notes.add(gate.getName() + " | " + line)));
        }
        if (gates.stream().anyMatch(MetricGate::getHasBaseline)) {
            notes.add("The baseline is the same query over the nodes that were not changed yet."
                    + " Once none is left, it is the value at the start of the rollout.");
        }
        return new Section("Metric gates (" + plan.getOversight().getPrometheus() + ")")
                .withItems(gates.stream()
                        .map(gate -> PlanSummary.metricGate(plan, gate))
                        .toList())
                .withNotes(notes);
    }

    /** How the hop with this index is made. */
    public static Section procedure(Plan plan, int index) {
        Hop hop = plan.getHops(index);
        int hops = plan.getHopsCount();
        String title = "Hop " + (index + 1) + " of " + hops + ": " + hop.getFrom() + " -> " + hop.getTo();
        return new Section(hops == 1 ? "Procedure" : title)
                .fact("strategy", strategy(hop.getMode(), hop.getStrategy()))
                .fact("estimate", hop.getEstimateMs() == 0 ? "" : Durations.about(hop.getEstimateMs()))
                .fact("artifact", hop.getArtifactSha256())
                .fact("migrations", hops == 1 ? "" : String.join(" ", hop.getMigrationsList()));
    }

    private static String strategy(String mode, String strategy) {
        return switch (strategy) {
            case "" -> mode.equals("soft") ? "node by node, the service stays up" : "";
            case "stop-all" -> "stop-all: stop all nodes, change them, then start them";
            case "shrink" -> "shrink: all nodes but one leave, the last one is upgraded, the others join it";
            default -> strategy;
        };
    }

    /** A hop's batches, the reasons for their order, and what a rollback keeps and loses. */
    public static List<Section> work(Plan plan, Hop hop) {
        boolean recovers = RollbackStatement.recovers(plan);
        return List.of(
                batches(plan, hop),
                order(plan, hop),
                new Section(recovers ? "What is kept" : "Rollback options").withItems(rollbackNotes(hop, true)),
                new Section(recovers ? "What is lost" : "Rollback limits").withItems(rollbackNotes(hop, false)));
    }

    /** The column "rollback" says whether one is possible after the batch. */
    private static Section batches(Plan plan, Hop hop) {
        Section table = new Section(
                "Batches, in order",
                number("#"),
                name("batch"),
                name("node"),
                number("estimate"),
                result("rollback"),
                prose("phases"));
        int number = hop.getFirstBatch();
        for (Batch batch : PlanSummary.batches(plan, hop)) {
            number++;
            String rollback = switch (batch.getReversibility()) {
                case "reversible" -> "yes";
                case "with-restore" -> "restore";
                default -> "no";
            };
            Emphasis emphasis = batch.getReversibility().equals("reversible") ? Emphasis.PLAIN : Emphasis.WARN;
            for (int i = 0; i < batch.getLanesCount(); i++) {
                Lane lane = batch.getLanes(i);
                long ms = lane.getEstimateMs();
                String estimate = ms == 0 ? "?" : Durations.elapsed(Duration.ofMillis(ms));
                String phases = String.join(" ", lane.getPhasesList());
                if (i == 0) {
                    table.row(
                            emphasis, false, "" + number, batch.getTitle(), lane.getNode(), estimate, rollback, phases);
                } else {
                    table.row(emphasis, true, "", "", lane.getNode(), estimate, "", phases);
                }
            }
        }
        return table;
    }

    /** Empty if the order is that of the configuration. */
    private static Section order(Plan plan, Hop hop) {
        Section table = new Section("Order (# is the batch)", number("#"), name("node"), prose("reason"));
        for (Place place : plan.getOrderList()) {
            int position = place.getBatch() - hop.getFirstBatch();
            if (position >= 0 && position < hop.getBatches()) {
                table.row("" + (place.getBatch() + 1), place.getNode(), place.getSentence());
            }
        }
        return table;
    }

    private static List<String> rollbackNotes(Hop hop, boolean possible) {
        return hop.getUndoList().stream()
                .filter(undo -> undo.getPossible() == possible)
                .map(undo -> undo.getSentence() + (undo.hasCited() ? ": " + PlanSummary.quote(undo.getCited()) : ""))
                .toList();
    }

    /** The findings in the release notes, what makes the plan stale, and its limits. */
    public static List<Section> basis(Plan plan) {
        List<String> findings = plan.getFindingsList().stream()
                .map(finding -> finding.getKind() + ": " + PlanSummary.quote(finding))
                .toList();
        Section limits = new Section(
                "Time-outs and limits", prose("limit"), number("value"), name("source"), prose("when exceeded"));
        plan.getLimitsList().forEach(l -> limits.row(l.getName(), l.getValue(), l.getSource(), l.getThen()));
        return List.of(
                new Section("Release notes").withItems(findings.isEmpty() ? List.of("no findings") : findings),
                new Section("The plan becomes stale if one of these changes").withItems(inputs(plan)),
                limits);
    }

    private static List<String> inputs(Plan plan) {
        List<String> inputs = new ArrayList<>();
        if (plan.getBasisCount() > 0) {
            inputs.add("the nodes, their versions and their roles in the cluster");
            inputs.add("the recipe " + plan.getProduct() + ", or an artifact on the path");
            if (plan.getDetectedCount() > 0) {
                inputs.add("a detected fact");
            }
            inputs.addAll(new TreeSet<>(plan.getBasisMap().keySet()));
        }
        return inputs;
    }
}
