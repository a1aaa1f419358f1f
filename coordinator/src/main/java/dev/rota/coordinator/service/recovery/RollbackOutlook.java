package dev.rota.coordinator.service.recovery;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.history.RolloutHistory.Outlook;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says whether an ended rollout can be rolled back, by asking the planner with the agents' latest reports. Thread-safe. */
public record RollbackOutlook(PlanTrials trials, AgentRegistry agents) {
    /** Corrects what the history says. */
    public Outlook checked(RolloutState r, Outlook recorded) {
        String cluster = r.plan().cluster();
        if (!recorded.plannable()
                || r.plan().reload().isPresent()
                || trials.state().get().active(cluster).isPresent()) {
            return recorded;
        }
        Optional<Refusal> usual = refusal(r, RolloutOptions.DEFAULT);
        // Only a survey shows the releases on the nodes' disks.
        if (usual.filter(no -> !RefusalCode.NO_RELEASE.matches(no.code())).isEmpty()) {
            return recorded;
        }
        return refusal(r, RolloutOptions.DEFAULT.withMode(Optional.of(Mode.FULL_STOP)))
                        .isEmpty()
                ? new Outlook(recorded.reversibility(), recorded.sentence() + "; it needs --mode full-stop", true)
                : new Outlook(
                        RefusalCode.DATA_HALF_CHANGED.matches(usual.get().code())
                                ? Reversibility.IRREVERSIBLE
                                : recorded.reversibility(),
                        "not possible in the usual way: "
                                + String.valueOf(usual.get().getMessage()).split("; ", 2)[0] + "; 'rota rollback "
                                + cluster + "' checks the other ways",
                        false);
    }

    private Optional<Refusal> refusal(RolloutState r, RolloutOptions options) {
        try {
            SortedMap<String, NodeObservation> view = new TreeMap<>();
            trials.config().cluster(r.plan().cluster()).nodeNames().stream()
                    .map(agents::node)
                    .filter(LiveNode::connected)
                    .forEach(n -> n.observation().ifPresent(o -> view.put(o.node(), o)));
            var request = new PlanRequest(
                    r.plan().cluster(),
                    new OperationRequest.Rollback(r.id(), new DataLossPolicy(true, false), false),
                    options,
                    true);
            trials.plans().preview(request, new ClusterObserver.Report(view, Optional.empty()), "");
            return Optional.empty();
        } catch (Refusal no) {
            return Optional.of(no);
        }
    }
}
