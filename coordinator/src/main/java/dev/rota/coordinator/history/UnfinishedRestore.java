package dev.rota.coordinator.history;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A restore that broke off has left newer writes on the nodes that it did not reach. They lose them when a later plan joins them to a
 * restored node, although that plan restores nothing.
 */
public final class UnfinishedRestore {
    private UnfinishedRestore() {}

    /** The restoring plan whose loss of data {@code plan} would complete. */
    public static Optional<Plan> completedBy(CoordinatorState state, Plan plan) {
        Set<String> joining = plan.nodesWith(Phase.JOIN);
        return Lists.reverse(state.inOrder()).stream()
                .filter(r -> r.plan().cluster().equals(plan.cluster()))
                .takeWhile(r -> !(r.status() instanceof RolloutStatus.Succeeded)
                        || r.plan().operation().onlyCompensates())
                .filter(r -> r.plan().restoresBackups()
                        && r.nodes().keySet().stream().anyMatch(node -> r.attempts(node, Phase.RESTORE) > 0))
                .filter(r -> joining.stream()
                        .anyMatch(node -> r.attempts(node, Phase.RESTORE) + r.attempts(node, Phase.JOIN) == 0))
                .map(RolloutState::plan)
                .findFirst();
    }

    /** Makes a rollback that restores nothing announce that loss, and refuses it unless the loss is accepted. */
    public static PlanResult announced(CoordinatorState state, PlanResult result, boolean accepted) {
        if (!(result instanceof PlanResult.Planned planned) || planned.plan().restoresBackups()) {
            return result;
        }
        Plan plan = planned.plan();
        Optional<Instant> since =
                completedBy(state, plan)
                        .flatMap(restore -> restore.hops().get(0).rollbackOf())
                        .stream()
                        .flatMap(source -> source.restored().values().stream())
                        .map(RollbackSource.Backup::at)
                        .min(Comparator.naturalOrder());
        if (since.isEmpty()) {
            return result;
        }
        String loss = "data written since " + since.get()
                + " is lost: an earlier rollback has restored a backup, and the other nodes join the restored one";
        if (!accepted) {
            return new PlanResult.Refused(RefusalCode.DATA_LOST, loss, "to accept that, add --accept-loss");
        }
        List<RollbackNote> notes = List.of(new RollbackNote(false, loss, Optional.empty()));
        return new PlanResult.Planned(plan.withHops(
                plan.hops().stream().map(hop -> hop.withUndo(notes)).toList()));
    }
}
