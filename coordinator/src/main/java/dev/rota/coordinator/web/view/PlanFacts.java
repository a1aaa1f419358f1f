package dev.rota.coordinator.web.view;

import static dev.rota.summary.Durations.setting;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import dev.rota.summary.ConfigurationSummary;
import dev.rota.summary.DataStatement;
import dev.rota.summary.DowntimeForecast;
import dev.rota.summary.PlanSummary;
import dev.rota.summary.RollbackStatement;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.Gate;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Oversight;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlannedModule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The facts of {@code rota plan show --explain} that have no section of their own on a plan's page. */
public final class PlanFacts {
    private final Plan plan;
    private final Multimap<String, String> facts = LinkedHashMultimap.create();

    private PlanFacts(Plan plan) {
        this.plan = plan;
    }

    /** What an operator must see before approving or applying the plan: lines of text by name. */
    public static Multimap<String, String> summary(Plan plan) {
        PlanFacts f = new PlanFacts(plan);
        f.consequences();
        f.choices();
        f.limits();
        if (plan.hasBinding()) {
            f.window(plan.getBinding());
        }
        return f.facts;
    }

    /** The remaining facts, in the same form. */
    public static Multimap<String, String> details(Plan plan) {
        PlanFacts f = new PlanFacts(plan);
        f.changes();
        f.monitoring(plan.getOversight());
        plan.getHopsList().forEach(f::hop);
        f.each(
                "Order",
                plan.getOrderList(),
                p -> p.getNode() + ", step " + (p.getBatch() + 1) + ": " + p.getSentence());
        f.each(
                "Schedule, if applied now",
                plan.getBinding().getForecastList(),
                w -> w.getTitle() + ": " + Formats.time(w.getFrom()) + " to " + Formats.time(w.getTo()));
        f.each("Findings in the notes", plan.getFindingsList(), c -> c.getKind() + ": " + PlanSummary.quote(c));
        f.add("Recipe SHA-256", plan.getRecipeDigest());
        f.add("Also stale if changed", String.join(", ", new TreeMap<>(plan.getBasisMap()).keySet()));
        return f.facts;
    }

    private void consequences() {
        PlanSummary.images(plan).forEach(change -> add("Image", change));
        add("Expected downtime", plan.getBatchesCount() == 0 ? "" : DowntimeForecast.of(plan));
        add("Also stops", PlanSummary.neighbours(plan));
        add("Storage", String.join("; ", DataStatement.of(plan)));
        add(RollbackStatement.recovers(plan) ? "Data" : "Rollback", RollbackStatement.of(plan));
        add("Restore", plan.getReplacedData());
        add("Evidence", PlanSummary.evidence(plan));
        add("Duration", PlanSummary.duration(plan));
        add("Migrations", String.join(" ", plan.getMigrationsList()));
        add("Finalization", plan.getFinalization());
        if (!plan.getReboot().isEmpty()) {
            add("Updates", (plan.getSecurityOnly() ? "security only" : "all") + "; reboot: " + plan.getReboot());
        }
    }

    private void choices() {
        add("Assumed", pairs(plan.getAssumedMap()));
        add("Detected", pairs(plan.getDetectedMap()));
        add("Notes overridden", plan.getOverride());
        add("Tried again because", plan.getAgain());
        add("Left out", String.join(", ", plan.getScope().getLeftOutList()));
        add("Stopped or unknown", String.join(", ", plan.getScope().getAbsentList()));
        each(
                "Changed by options",
                plan.getLimitsList(),
                limit -> limit.getSource().equals("option") ? limit.getName() + ": " + limit.getValue() : "");
    }

    private void limits() {
        Gate gate = plan.getGate();
        add(
                "Health gate",
                "healthy for " + setting(gate.getStableMs()) + ", may fail for " + setting(gate.getRetryMs())
                        + ", probed every " + setting(gate.getEveryMs()) + ", first after "
                        + setting(gate.getWaitMs()));
        ConfigurationSummary.changes(plan).forEach(line -> add("Configuration", line));
        add("Smoke tests", PlanSummary.smokeTests(plan));
        add("Untested", plan.getOversight().getUntested());
        add("Census", PlanSummary.census(plan));
        add("Commands", PlanSummary.turnCommands(plan));
        add("On failure", PlanSummary.failure(plan));
        if (plan.getHopsList().stream().anyMatch(hop -> hop.getMode().equals("soft"))) {
            add("Turns", PlanSummary.bounds(plan));
            add("Turns", plan.getOkToStop() ? "the product must agree to each stop" : "");
        }
        each(
                "Roles and shards",
                plan.getGroupsList(),
                g -> (g.getRole() + (g.getShard().isEmpty() ? "" : " shard " + g.getShard())).strip() + ": "
                        + String.join(", ", g.getNodesList()) + "; at least " + g.getMinServing() + " serving");
    }

    private void window(Binding binding) {
        add(
                "Window",
                (binding.getWindow().isEmpty() ? "any matching window" : binding.getWindow())
                        + "; if it closes during a turn, "
                        + switch (binding.getAtClose()) {
                            case "rollback" -> "the node is rolled back and the rollout ends";
                            case "hold" -> "the rollout is held";
                            default -> "that turn is finished";
                        });
        if (binding.getNeedsMs() > 0) {
            add("Time needed", Formats.elapsed(binding.getNeedsMs()) + " for the longest turn and its rollback");
        }
        binding.getForecastList().stream()
                .filter(work -> work.getOpening() > 0)
                .findFirst()
                .ifPresent(work -> add("First turn", Formats.time(work.getFrom()) + ", if applied now"));
        add("Never fits", Formats.readable(binding.getAlarm()));
    }

    private void changes() {
        changes("Packages", plan.getPackagesList());
        changes("Modules", plan.getModulesList());
        add("Modules SHA-256", plan.getModulesSha256());
        each(
                "Hosts",
                plan.getHostsList(),
                h -> h.getNode() + ", turn " + h.getBatch() + ": from " + h.getVersion()
                        + (h.getCoordinator().isEmpty() ? "" : ", with coordinator " + h.getCoordinator()));
    }

    /** Nodes with the same change share a line. */
    private void changes(String name, List<PlannedModule> all) {
        all.stream()
                .collect(Collectors.groupingBy(
                        m -> m.getName() + " " + (m.getBefore().isEmpty() ? "none" : m.getBefore()) + " → "
                                + m.getAfter(),
                        TreeMap::new,
                        Collectors.mapping(PlannedModule::getNode, Collectors.joining(", "))))
                .forEach((change, nodes) -> add(name, change + " on " + nodes));
    }

    private void monitoring(Oversight o) {
        if (o.hasProbe()) {
            add(
                    "Probe",
                    o.getProbe().getWhat() + ", every " + setting(o.getProbe().getEveryMs()) + ", time-out "
                            + setting(o.getProbe().getTimeoutMs()));
        }
        add("Budget", o.hasDowntimeBudgetMs() ? "unavailable for at most " + setting(o.getDowntimeBudgetMs()) : "");
        add("Budget", o.hasFailedProbesBudget() ? "at most " + o.getFailedProbesBudget() + " probes may fail" : "");
        each(
                "Blockers",
                o.getBlockersList(),
                b -> b.getName() + ": " + b.getWhat() + "; holds after " + setting(o.getBlockedLimitMs()));
        if (o.getBetweenStableMs() > 0) {
            add("Between turns", "the whole cluster must be healthy for " + setting(o.getBetweenStableMs()));
        }
    }

    private void hop(Hop hop) {
        String of = plan.getHopsCount() > 1 ? " (" + hop.getTo() + ")" : "";
        add("Strategy" + of, hop.getStrategy());
        add("Migrations" + of, of.isEmpty() ? "" : String.join(" ", hop.getMigrationsList()));
        add("Duration" + of, of.isEmpty() || hop.getEstimateMs() == 0 ? "" : Formats.elapsed(hop.getEstimateMs()));
        add("Artifact SHA-256" + of, hop.getArtifactSha256());
        boolean recovers = RollbackStatement.recovers(plan);
        String kept = recovers ? "What is kept" : "Rollback options";
        String lost = recovers ? "What is lost" : "Rollback limits";
        hop.getUndoList()
                .forEach(u -> add(
                        (u.getPossible() ? kept : lost) + of,
                        u.getSentence() + (u.hasCited() ? ": " + PlanSummary.quote(u.getCited()) : "")));
    }

    private static String pairs(Map<String, String> values) {
        return new TreeMap<>(values).entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private <T> void each(String name, List<T> items, Function<T, String> line) {
        items.forEach(item -> add(name, line.apply(item)));
    }

    private void add(String name, String line) {
        if (!line.isEmpty()) {
            facts.put(name, line);
        }
    }
}
