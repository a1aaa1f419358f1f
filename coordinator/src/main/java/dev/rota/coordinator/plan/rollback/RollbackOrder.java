package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Turns.Why;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.Topology;
import dev.rota.coordinator.plan.layout.TurnOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Orders nodes for a rollback, role by role in reverse: unready nodes first, then the most recently upgraded. The product's leader goes last,
 * even if it fails its health check. Nodes that a full stop left down keep its stop order, because the last one has the newest data.
 */
final class RollbackOrder {
    private final PlanInputs in;
    private final RolloutSummary.Done done;
    private final List<String> stopOrder;
    private final Set<String> masters;

    RollbackOrder(PlanInputs in, Plan plan, RolloutSummary.Done done) {
        this.stopOrder = plan.batchesOf(done.hop()).stream()
                .filter(batch -> done.hop().mode() == Mode.FULL_STOP && batch.has(Phase.STOP))
                .flatMap(batch -> batch.lanes().stream())
                .map(Plan.Lane::node)
                .toList();
        this.in = in;
        this.done = done;
        this.masters = NodeStatus.masters(in.observations());
    }

    /** Sorts these nodes. In a full stop, the last one starts first. */
    List<String> of(List<Inventory.Node> nodes, boolean soft) {
        Topology topology = in.topology();
        return nodes.stream()
                .map(Inventory.Node::name)
                .sorted(Comparator.comparingInt(topology::rank)
                        .reversed()
                        .thenComparing(this::leads)
                        .thenComparing(this::healthy)
                        .thenComparingInt(n -> soft || healthy(n) ? 0 : stopOrder.indexOf(n))
                        .thenComparing(
                                Comparator.<String>comparingInt(this::upgraded).reversed()))
                .toList();
    }

    /** The turns in that order, one node each. */
    List<TurnOrder.Turn> explained(List<String> order) {
        return order.stream()
                .map(n -> new TurnOrder.Turn(List.of(n), why(n), new TreeMap<>(Map.of(n, sentence(n)))))
                .toList();
    }

    private Why why(String node) {
        return leads(node) ? Why.MASTER : healthy(node) ? Why.REVERSE : Why.UNREADY;
    }

    private String sentence(String node) {
        return switch (why(node)) {
            case UNREADY -> "not serving";
            case MASTER ->
                "the master is rolled back last" + (healthy(node) ? "" : ", although it fails its health check");
            default ->
                upgraded(node) < 0
                        ? "not started by the rollout"
                        : "started as number " + (upgraded(node) + 1) + " of "
                                + done.started().size() + "; rolled back in reverse order";
        };
    }

    private int upgraded(String node) {
        return done.started().lastIndexOf(node);
    }

    private boolean healthy(String node) {
        return seen(node).filter(NodeObservation::healthy).isPresent();
    }

    private boolean leads(String node) {
        return masters.contains(node);
    }

    private Optional<NodeObservation> seen(String node) {
        return Optional.ofNullable(in.observations().get(node));
    }
}
