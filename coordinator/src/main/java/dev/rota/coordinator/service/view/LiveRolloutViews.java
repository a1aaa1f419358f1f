package dev.rota.coordinator.service.view;

import dev.rota.coordinator.explain.LiveCauses;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.doctor.RolloutExplainer;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.LongWait;
import dev.rota.wire.operator.v1.Rollout;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Describes a rollout together with what lies outside it: the agents' recipes and the cluster's later rollouts. Thread-safe. */
public record LiveRolloutViews(
        StateReader state,
        ClusterConfig config,
        AgentRegistry agents,

        ClusterRecipes revisions,
        RolloutExplainer explainer,
        Function<RolloutState, LiveCauses> causes,
        BiFunction<RolloutState, RolloutHistory.Outlook, RolloutHistory.Outlook> planner,
        Clock clock) {

    /** The rollout, with only those answers to a hold that can work now. */
    public Rollout rollout(RolloutState stored) {
        RolloutState s = explainer.withCurrentBan(stored);
        Finalization finalization = Finalization.of(state.get(), s);
        RolloutHistory.Outlook outlook =
                planner.apply(s, RolloutHistory.outlook(state.get(), s, revisions.hazards(s.plan(), state.get())));
        LiveCauses live = causes(s);
        Rollout.Builder b = RolloutViews.rollout(s, clock.now(), agents, () -> why(s)).toBuilder()
                .setServiceDown(live.serviceDown())
                .addAllLongWaits(longWaits(live))
                .setReversibility(outlook.reversibility().label())
                .setGoingBack(outlook.sentence())
                .setRollbackPlannable(outlook.plannable())
                .setFinalization(
                        finalization == Finalization.NONE
                                ? ""
                                : finalization.name().toLowerCase(Locale.ROOT));
        if (s.status() instanceof RolloutStatus.Succeeded && b.getRemainingCount() > 0) {
            b.setCompletion(Steps.completion(
                    s, b.getRemainingList(), config.defaults(s.plan().cluster())));
        }
        return b.build();
    }

    public LiveCauses causes(RolloutState s) {
        return causes.apply(s);
    }

    private static List<LongWait> longWaits(LiveCauses live) {
        return live.waits().stream()
                .map(w -> LongWait.newBuilder()
                        .setNode(w.node())
                        .setPhase(w.phase().label())
                        .setCondition(w.condition())
                        .setLogNode(w.logNode())
                        .addAllLog(w.log())
                        .build())
                .toList();
    }

    Explanation explanation(String subject, RolloutState s) {
        LiveCauses live = causes(s);
        return RolloutViews.explanation(subject, s, why(s)).toBuilder()
                .setServiceDown(live.serviceDown())
                .addAllLongWaits(longWaits(live))
                .build();
    }

    public WaitExplanation why(RolloutState s) {
        return explainer.why(s);
    }

    /**
     * Explains the rollout for one of its nodes. A gate's hold is attributed to the nodes that fail the gate, not to the one that waits.
     */
    Explanation why(RolloutState s, String node) {
        Explanation why = explanation(node, s);
        List<String> faulty = faulty(s);
        if (faulty.isEmpty()) {
            return why;
        }
        boolean atFault = faulty.contains(node);
        return why.toBuilder()
                .setNode(atFault ? node : faulty.get(0))
                .clearEvidence()
                .addEvidence(
                        atFault
                                ? node + " holds up rollout " + s.id()
                                : "rollout " + s.id() + " is held because of " + String.join(", ", faulty)
                                        + (s.passedOver(node) ? "" : ", not " + node))
                .addAllEvidence(why.getEvidenceList())
                .build();
    }

    static List<String> faulty(RolloutState s) {
        return s.status() instanceof RolloutStatus.Held held ? held.faulty() : List.of();
    }
}
