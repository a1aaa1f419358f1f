package dev.rota.coordinator.history;

import com.google.common.collect.Lists;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A reload or a reconfiguration that is a cluster's last change. Undoing it does not change which one that is. Restarts, backups, patches
 * and repairs change nothing that can be undone.
 *
 * @param open the rollout to undo next: this one, or an earlier reload that it completed; empty once no node has the change
 */
public record LastChange(RolloutState rollout, Optional<RolloutState> open) {

    /** Empty if the last change concerned the release or the data. {@code rollouts} are those of one cluster, oldest first. */
    public static Optional<LastChange> of(List<RolloutState> rollouts) {
        List<RolloutState> changes = Lists.reverse(rollouts).stream()
                .filter(r -> !r.plan().rejoins() && !wasPassed(r, rollouts))
                .takeWhile(r -> r.plan().operation().keepsReleaseAndData())
                .filter(r -> isChange(r, rollouts))
                .toList();
        return changes.stream()
                .findFirst()
                .map(last -> new LastChange(
                        last,
                        changes.stream()
                                .takeWhile(r -> r.id().equals(last.id()) || loadsSameFiles(r.plan(), last.plan()))
                                .filter(r -> !remaining(r, rollouts).isEmpty())
                                .findFirst()));
    }

    /** Whether the plan is a reload or a reconfiguration, or undoes one. */
    public static boolean staysWithinRelease(Plan plan) {
        return plan.reload().isPresent() || plan.reconfiguration().isPresent();
    }

    /** The nodes that have what a reload or a reconfiguration has changed, or may have it. */
    public static SortedSet<String> remaining(RolloutState change, List<RolloutState> rollouts) {
        SortedSet<String> nodes = change.plan().reload().isPresent()
                ? RolloutHistory.loaded(change)
                : ConfigurationHistory.reached(change);
        List<RolloutState> later = rollouts.stream()
                .dropWhile(r -> !r.id().equals(change.id()))
                .skip(1)
                .toList();
        return nodes.stream()
                .filter(node -> later.stream().noneMatch(r -> undoes(r, change, node)))
                .collect(TreeSet::new, TreeSet::add, TreeSet::addAll);
    }

    /** A rollout that has changed nothing stands behind those that passed it in the history, and must not hide them. */
    private static boolean wasPassed(RolloutState r, List<RolloutState> rollouts) {
        return r.untouched()
                && rollouts.stream().anyMatch(other -> staysWithinRelease(other.plan()) && r.overtakenBy(other.id()));
    }

    /** One that has rolled itself back is none. An operator's rollback must not uncover an earlier change. */
    private static boolean isChange(RolloutState r, List<RolloutState> rollouts) {
        Plan plan = r.plan();
        if (!staysWithinRelease(plan) || plan.operation().recovers()) {
            return false;
        }
        boolean rolledBackByItself = r.status() instanceof RolloutStatus.RolledBack back
                && back.by().equals(RolloutStatus.RolledBack.BY_POLICY)
                && remaining(r, rollouts).isEmpty();
        return !r.untouched() && !rolledBackByItself;
    }

    private static boolean loadsSameFiles(Plan one, Plan other) {
        Optional<Reload> files = one.reload().filter(reload -> reload.artifact().isPresent());
        return files.isPresent()
                && other.reload()
                        .filter(reload -> reload.artifact().equals(files.get().artifact())
                                && !Collections.disjoint(
                                        reload.names(), files.get().names()))
                        .isPresent();
    }

    private static boolean undoes(RolloutState r, RolloutState change, String node) {
        if (r.plan().rollbackOf().equals(Optional.of(change.id()))) {
            // A plan leaves out a node that no longer has the change.
            return r.facts().verified().contains(node)
                    || (r.status() instanceof RolloutStatus.Succeeded && !r.leftOut(node));
        }
        return change.plan().reconfiguration().isPresent()
                && r.plan().returnsToLastGood()
                && r.facts().verified().contains(node)
                && !ConfigurationHistory.accepted(change, node);
    }
}
