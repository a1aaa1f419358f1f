package dev.rota.summary;

import dev.rota.contract.protocol.Activation;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlannedNeighbour;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Estimates a plan's downtime from the batches during which no node is in service. */
public final class DowntimeForecast {
    private static final Set<String> TAKES_OUT = Set.of("drain", "leave", "stop", "install");

    private DowntimeForecast() {}

    public static String of(Plan plan) {
        List<Hop> stops = plan.getHopsList().stream()
                .filter(hop -> !hop.getMode().equals("soft"))
                .toList();
        if (plan.getHostsCount() > 0) {
            return "none expected: only Rota restarts, and the products keep running";
        }
        String partial = partialOutages(plan);
        List<String> masters = ConfigurationSummary.nodes(plan, Activation.MASTER_FIRST);
        if (!masters.isEmpty()) {
            return "no writes while the master " + String.join(", ", masters) + " restarts";
        }
        boolean reloads = plan.getConfigurationCount() > 0
                && ConfigurationSummary.nodes(plan, Activation.RELOAD).size() == plan.getConfigurationCount();
        boolean keepsServing = plan.getModulesCount() > 0 || reloads || PlanSummary.onlyBacksUp(plan);
        if (stops.isEmpty() && keepsServing) {
            return "none expected: no node leaves service";
        }
        if (stops.isEmpty()) {
            return (partial.isEmpty() ? "none expected: " : partial + "; otherwise ") + PlanSummary.bounds(plan);
        }
        List<Batch> outage = stops.stream()
                .flatMap(hop -> outage(PlanSummary.batches(plan, hop)).stream())
                .toList();
        String count = stops.size() == 1 ? "one outage" : stops.size() + " outages";
        boolean known = !outage.isEmpty() && lanes(outage).allMatch(lane -> lane.getEstimateMs() > 0);
        long ms = outage.stream().mapToLong(DowntimeForecast::longestLane).sum();
        List<String> manual = plan.getManualList().stream()
                .filter(step -> step.getWhen().equals("stopped"))
                .map(ManualStep::getId)
                .toList();
        boolean backupKnown =
                lanes(outage).anyMatch(lane -> lane.getPhasesList().contains("backup") && lane.getEstimateMs() > 0);
        String length = " of " + Durations.about(ms) + (stops.size() == 1 ? "" : " in total");
        return count
                + (known
                        ? length
                        : backupKnown
                                ? length + " with the backup, plus the steps that have not been timed yet"
                                : " of unknown length")
                + (manual.isEmpty()
                        ? ""
                        : ", plus the manual " + (manual.size() == 1 ? "step " : "steps ") + String.join(", ", manual))
                + (partial.isEmpty() ? "" : "; " + partial)
                + lossAfterReturn(plan);
    }

    private static String lossAfterReturn(Plan plan) {
        boolean loses = !RollbackStatement.recovers(plan)
                && plan.getBatchesList().stream()
                        .anyMatch(batch ->
                                batch.getWatches() && batch.getReversibility().equals("with-restore"));
        return loses
                ? "; the release is then watched while it serves, and a rollback also loses what is written from then on"
                : "";
    }

    /** The roles and shards that have no other node during a soft turn, and the clusters that run only on the patched hosts. */
    private static String partialOutages(Plan plan) {
        List<Lane> turns = plan.getHopsList().stream()
                .filter(hop -> hop.getMode().equals("soft"))
                .flatMap(hop -> lanes(PlanSummary.batches(plan, hop)))
                .filter(lane -> lane.getPhasesList().stream().anyMatch(TAKES_OUT::contains))
                .toList();
        Stream<String> groups = plan.getGroupsList().stream()
                .filter(g -> g.getNodesCount() == 1)
                .flatMap(g -> turns.stream()
                        .filter(lane -> lane.getNode().equals(g.getNodes(0)))
                        .limit(1)
                        .map(lane ->
                                PlanSummary.group(g) + " is down during the turn of its only node, " + lane.getNode()
                                        + (lane.getEstimateMs() > 0
                                                ? " (" + Durations.about(lane.getEstimateMs()) + ")"
                                                : "")));
        Stream<String> neighbours = plan.getNeighboursList().stream()
                .filter(PlannedNeighbour::getOutage)
                .map(n -> "no node stands in for " + n.getNode() + " of cluster " + n.getCluster()
                        + " while its host is patched");
        return Stream.concat(groups, neighbours).collect(Collectors.joining("; "));
    }

    /** From the batch that takes the last node out to the one that returns the first. Both count in full. */
    private static List<Batch> outage(List<Batch> batches) {
        Set<String> serving = lanes(batches).map(Lane::getNode).collect(Collectors.toCollection(HashSet::new));
        String returns =
                lanes(batches).anyMatch(lane -> lane.getPhasesList().contains("undrain")) ? "undrain" : "verify";
        List<Batch> outage = new ArrayList<>();
        for (Batch batch : batches) {
            batch.getLanesList().stream()
                    .filter(lane -> lane.getPhasesList().stream().anyMatch(TAKES_OUT::contains))
                    .forEach(lane -> serving.remove(lane.getNode()));
            if (serving.isEmpty()) {
                outage.add(batch);
            }
            batch.getLanesList().stream()
                    .filter(lane -> lane.getPhasesList().contains(returns))
                    .forEach(lane -> serving.add(lane.getNode()));
        }
        return outage;
    }

    private static long longestLane(Batch batch) {
        return batch.getLanesList().stream()
                .mapToLong(Lane::getEstimateMs)
                .max()
                .orElse(0);
    }

    private static Stream<Lane> lanes(List<Batch> batches) {
        return batches.stream().flatMap(batch -> batch.getLanesList().stream());
    }
}
