package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.upgrade.HopProgress;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Scope;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The effects of a past rollout that are needed to plan its rollback.
 *
 * @param state its status label, if it has not ended
 * @param later a later rollout of the cluster, other than an incomplete rollback of this one
 * @param hops the hops that were started and not yet rolled back, in order
 * @param left the release it has left on each node, as far as that is certain
 * @param halfChangedBy the rollout whose unfinished migration or restore had left the data partly changed when this one started
 * @param departed nodes that started to leave the cluster and were not verified to have rejoined
 * @param bypassed nodes that it left out or skipped, and did not change
 * @param drained nodes that are not back in service, and would fail a check that they serve clients
 * @param laterTarget what {@code later} rolls back: this rollout, completely, or another later one, incompletely
 */
public record RolloutSummary(
        String id,
        Plan plan,
        Optional<String> state,
        Optional<String> later,
        List<Done> hops,
        Map<String, Version> left,
        Optional<String> halfChangedBy,
        Set<String> departed,
        Set<String> bypassed,
        Set<String> drained,
        Optional<String> laterTarget) {
    public RolloutSummary {
        hops = List.copyOf(hops);
        left = Map.copyOf(left);
        departed = Set.copyOf(departed);
        bypassed = Set.copyOf(bypassed);
        drained = Set.copyOf(drained);
    }

    /**
     * The progress of one hop.
     *
     * @param id the hop's id, such as {@code chat-7.1}
     * @param phases the phases that started on any node
     * @param started the nodes that started with the hop's release, in that order
     * @param backups verified backups that were taken, by node
     * @param manualSteps manual steps that an operator confirmed after nodes had been changed
     * @param changed see {@link HopProgress#changed}
     * @param drained see {@link HopProgress#drained}
     * @param converted a hazard that the plan did not allow for has changed the data irreversibly
     */
    public record Done(
            String id,
            PlannedHop hop,
            Set<Phase> phases,
            List<String> started,
            SortedMap<String, RollbackSource.Backup> backups,
            List<ManualStep> manualSteps,
            Set<String> changed,
            Set<String> drained,
            boolean converted) {
        /** The input of {@link RollbackFeasibility#decide}. */
        public HopProgress progress() {
            return new HopProgress(phases, changed, backups.keySet(), drained);
        }
    }

    /** Whether the cluster's last change is the complete rollback of this rollout. */
    boolean rolledBack() {
        return laterTarget.equals(Optional.of(id));
    }

    /** Whether finalization has begun, in this rollout or a later one. */
    public boolean finalized() {
        return hops.stream().anyMatch(done -> done.phases().contains(Phase.FINALIZE));
    }

    /** Whether a hop can be rolled back, provided that its old release is available. */
    public Verdict verdict(Done done, Scope scope) {
        return verdict(
                hops, done, scope, hop -> RollbackFeasibility.of(plan, hop).withOldRelease());
    }

    /** The backups of a hop are not needed if the hop before it restores older ones. */
    private static Verdict verdict(
            List<Done> hops, Done done, Scope scope, Function<PlannedHop, RollbackFeasibility> rules) {
        RollbackFeasibility planned = rules.apply(done.hop());
        Verdict own = (done.converted() ? planned.asOneWay() : planned).decide(done.progress(), scope);
        int index = hops.indexOf(done);
        if (own.code() == RefusalCode.NO_BACKUP && index > 0) {
            Verdict earlier = verdict(hops, hops.get(index - 1), scope, rules);
            return earlier.reversibility() == Reversibility.WITH_RESTORE ? earlier : own;
        }
        return own;
    }

    /** The verdict on all hops, using the availability of the old releases at planning time. */
    public static Verdict verdict(Plan plan, List<Done> hops) {
        return hops.stream()
                .map(done -> verdict(hops, done, Scope.CHANGED_NODES, hop -> RollbackFeasibility.of(plan, hop)))
                .reduce(Verdict.KEEPS_DATA, Verdict::and);
    }

    /** The verdict on all hops, provided that the old releases are available. */
    public Verdict verdict() {
        return hops.stream().map(done -> verdict(done, Scope.CHANGED_NODES)).reduce(Verdict.KEEPS_DATA, Verdict::and);
    }
}
