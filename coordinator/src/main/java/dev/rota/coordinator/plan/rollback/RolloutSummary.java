package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.Phase;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RollbackSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The effects of a past rollout that are needed to plan its rollback.
 *
 * @param id of the rollout
 * @param state its status in a word, if it has not ended
 * @param later a later rollout of the cluster, other than an abandoned rollback of this one
 * @param hops the hops that were started and not yet rolled back, in order
 * @param left the release it has left on each node, as far as that is certain
 * @param halfChangedBy the rollout in whose unfinished migration or restore it has found the data
 * @param departed nodes that started to leave the cluster and were not verified to have rejoined
 */
public record RolloutSummary(
        String id,
        Plan plan,
        Optional<String> state,
        Optional<String> later,
        List<Done> hops,
        Map<String, Version> left,
        Optional<String> halfChangedBy,
        Set<String> departed) {
    /** Copies the collections. */
    public RolloutSummary {
        hops = List.copyOf(hops);
        left = Map.copyOf(left);
        departed = Set.copyOf(departed);
    }

    /** In a cluster that has all its members. */
    public RolloutSummary(
            String id,
            Plan plan,
            Optional<String> state,
            Optional<String> later,
            List<Done> hops,
            Map<String, Version> left,
            Optional<String> halfChangedBy) {
        this(id, plan, state, later, hops, left, halfChangedBy, Set.of());
    }

    /**
     * What was done of a hop.
     *
     * @param id of the hop, such as {@code chat-7.1}
     * @param phases done or at least begun, on any node
     * @param started nodes that came up with the hop's release, in the order they did
     * @param backups verified backups that were taken, by node
     * @param byHand manual steps that a person confirmed once nodes had been changed
     */
    public record Done(
            String id,
            PlannedHop hop,
            Set<Phase> phases,
            List<String> started,
            SortedMap<String, RollbackSource.Backup> backups,
            List<ManualStep> byHand) {}
}
