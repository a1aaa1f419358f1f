package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.rollout.cluster.FinalizeRules;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import java.util.Optional;

/** How far the finalize phase of an upgrade is. */
public enum Finalization {
    /** There is nothing to finalize, or a later upgrade or rollback has superseded it. */
    NONE,
    /** The rollout is in progress and will finalize. */
    PLANNED,
    /** It is left to {@code rota rollouts finalize}. */
    PENDING,
    /** It has run, in this rollout or a later one. */
    DONE;

    /** The finalization state of the rollout's current hop. */
    public static Finalization of(CoordinatorState s, RolloutState r) {
        OperationKind kind = r.plan().operation().kind();
        if (!r.plan().safeguards().finalizes()
                || r.hop().downgrade()
                || (kind != OperationKind.UPGRADE
                        && kind != OperationKind.FINALIZE
                        && !(kind == OperationKind.ROLLBACK && r.status().ended()))) {
            return NONE;
        }
        if (FinalizeRules.done(r)) {
            boolean undone = r.status().ended()
                    && pending(s, r.plan().cluster())
                            .filter(upgrade -> upgrade.hop().to().equals(r.hop().to()))
                            .isPresent();
            return undone ? PENDING : DONE;
        }
        if (!r.status().ended()) {
            return r.plan().first(r.hop(), Phase.FINALIZE).isPresent() && !FinalizeRules.withheld(r)
                    ? PLANNED
                    : PENDING;
        }
        return due(s, r.plan().cluster())
                .filter(f -> f.version().equals(r.hop().to())
                        && (f.rollout().equals(r.id())
                                || r.status() instanceof RolloutStatus.Succeeded
                                || kind == OperationKind.FINALIZE))
                .map(f -> f.done() ? DONE : PENDING)
                .orElse(NONE);
    }

    /** The ended rollout of a cluster whose release awaits finalization. */
    public static Optional<RolloutState> pending(CoordinatorState s, String cluster) {
        return due(s, cluster).filter(f -> !f.done()).flatMap(f -> s.rollout(f.rollout()));
    }

    /** An aborted upgrade is not reported as awaiting finalization while a node still has the old release. */
    private static Optional<ClusterData.Finalize> due(CoordinatorState s, String cluster) {
        ClusterData data = DataRecords.of(s, cluster);
        List<String> nodes =
                s.inventory().cluster(cluster).map(Inventory.Cluster::nodeNames).orElse(List.of());
        return data.finalization()
                .filter(f -> f.done()
                        || s.rollout(f.rollout())
                                .filter(r -> r.status() instanceof RolloutStatus.Succeeded)
                                .isPresent()
                        || nodes.stream()
                                .allMatch(node -> data.installed()
                                        .getOrDefault(node, f.version())
                                        .equals(f.version())));
    }
}
