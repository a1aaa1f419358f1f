package dev.rota.coordinator.runtime.doctor;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.plan.data.DataQuestions;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells an operator what {@code nodes accept} has recorded, and what it has left open. */
final class AcceptanceReport {
    private AcceptanceReport() {}

    static List<String> of(
            CoordinatorState state,
            Inventory.Cluster cluster,
            DataFit fit,
            List<String> nodes,
            Map<String, RecordedNode> accepted) {
        ClusterData data = DataRecords.of(state, cluster.name());
        List<String> lines = new ArrayList<>();
        grouped(
                        nodes,
                        node -> Optional.ofNullable(accepted.get(node))
                                .map(r -> r.version().text()))
                .forEach((release, names) -> lines.add("the release of " + NameLists.text(names) + " is " + release));
        grouped(
                        nodes,
                        node -> (fit.sharesData() ? data.shared() : data.node(node))
                                .filter(s -> s.contradiction().isEmpty())
                                .map(DataState::describe))
                .forEach((format, names) ->
                        lines.add((fit.sharesData() ? "the shared data" : "the data of " + NameLists.text(names))
                                + " has " + format));
        var open = new DataQuestions(cluster.name(), cluster.nodeNames(), fit, data).open();
        open.forEach(question -> lines.add(question.refusal().sentence()));
        if (open.isEmpty()) {
            data.finalization()
                    .ifPresent(f -> lines.add(f.version() + (f.done() ? " is finalized" : " is not finalized")));
            accepted.entrySet().stream()
                    .flatMap(e -> fit.misfit(data, e.getKey(), e.getValue().version()).stream())
                    .limit(1)
                    .forEach(misfit -> lines.add(misfit.sentence() + "; see 'rota doctor " + cluster.name() + "'"));
        }
        data.target()
                .filter(t -> data.installed().values().stream().allMatch(t.version()::equals))
                .flatMap(t -> state.rollout(t.rollout()))
                .ifPresent(upgrade -> omittedSql(upgrade).forEach(lines::add));
        return lines;
    }

    /** An upgrade that was finished manually leaves no later plan that would run its remaining statements. */
    private static Stream<String> omittedSql(RolloutState upgrade) {
        return upgrade.plan().evidence().sql().stream()
                .filter(step -> upgrade.history().stream()
                        .noneMatch(ran -> ran.batch() == step.batch()
                                && ran.gate().isEmpty()
                                && ran.outcome() == StepReport.Outcome.DONE))
                .flatMap(step -> step.statements().stream())
                .map(statement -> "rollout " + upgrade.id()
                        + " did not run this statement, so run it yourself unless you have: " + statement);
    }

    private static Map<String, List<String>> grouped(List<String> nodes, Function<String, Optional<String>> fact) {
        return nodes.stream()
                .filter(node -> fact.apply(node).isPresent())
                .collect(Collectors.groupingBy(
                        node -> fact.apply(node).orElseThrow(), TreeMap::new, Collectors.toList()));
    }
}
