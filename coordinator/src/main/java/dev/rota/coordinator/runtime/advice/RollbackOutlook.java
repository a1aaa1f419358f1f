package dev.rota.coordinator.runtime.advice;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.history.RolloutHistory.Outlook;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.maintenance.ReloadRollbackPlanner;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says whether an ended rollout can be rolled back now, by asking the planner with the agents' latest reports. Thread-safe. */
public record RollbackOutlook(StateReader state, ClusterConfig config, PlanCreation plans, AgentRegistry agents) {
    /**
     * The planner's answer. The {@code recorded} one stands only where the planner has nothing to decide, or cannot be asked. No plan is
     * offered while the cluster has an active rollout.
     */
    public Outlook checked(RolloutState r, Outlook recorded) {
        String cluster = r.plan().cluster();
        if (!recorded.plannable() || state.get().active(cluster).isPresent()) {
            return new Outlook(recorded.reversibility(), recorded.sentence(), false);
        }
        if (r.plan().reload().isPresent()) {
            // The rest of its planning needs the agents' lists of modules.
            return ReloadRollbackPlanner.refusedByHistory(RolloutHistory.of(state.get(), r))
                    .map(no -> new Outlook(recorded.reversibility(), "not possible now: " + no.cause(), false))
                    .orElse(recorded);
        }
        try {
            Plan plan = plan(r);
            boolean losesWrites =
                    plan.hops().stream().flatMap(hop -> hop.undo().stream()).anyMatch(note -> !note.possible());
            boolean lossIsRecorded = recorded.reversibility() != Reversibility.REVERSIBLE;
            return !losesWrites || lossIsRecorded
                    ? recorded
                    : new Outlook(
                            Reversibility.WITH_RESTORE,
                            "possible only with a loss of data; " + otherWays(cluster),
                            true);
        } catch (Refusal no) {
            // Only a survey shows the releases on the nodes' disks.
            if (RefusalCode.NO_RELEASE.matches(no.code())) {
                return recorded;
            }
            Reversibility reversibility = RefusalCode.DATA_HALF_CHANGED.matches(no.code())
                    ? Reversibility.IRREVERSIBLE
                    : recorded.reversibility();
            return new Outlook(
                    reversibility,
                    "not possible in the usual way: " + no.obstacle() + "; " + otherWays(cluster),
                    false);
        }
    }

    private static String otherWays(String cluster) {
        return "'rota rollback " + cluster + "' checks the other ways";
    }

    private Plan plan(RolloutState r) throws Refusal {
        String cluster = r.plan().cluster();
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        config.cluster(cluster).nodeNames().stream()
                .map(agents::node)
                .filter(LiveNode::connected)
                .forEach(node -> node.observation().ifPresent(seen -> view.put(seen.node(), seen)));
        OperationRequest rollback = new OperationRequest.Rollback(r.id(), new DataLossPolicy(true, false), false);
        return plans.preview(
                new PlanRequest(cluster, rollback, RolloutOptions.DEFAULT, true),
                new ClusterObserver.Report(view, Optional.empty()),
                "");
    }
}
