package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.ledger.EvidenceLedger;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.dispatch.RestoreCheck;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.RecipeAdoption;
import java.util.List;

/** Explains what a rollout waits for, from its record and from what lies outside it: agents, recipes and the journal. Thread-safe. */
public record RolloutExplainer(
        StateReader state,
        AgentRegistry agents,
        RecipeAdoption recipes,
        ClusterRecipes revisions,
        Journal journal,
        Clock clock) {
    /** The rollout as its next transition will see it. */
    public RolloutState withCurrentBan(RolloutState s) {
        return s.status().ended()
                ? s
                : EvidenceLedger.preview(
                        s, revisions.hazards(s.plan(), state.get()).ban(s));
    }

    public WaitExplanation why(RolloutState stored) {
        RolloutState s = withCurrentBan(stored);
        if (isPast(s)) {
            Awaited outcome =
                    WaitExplanation.explain(s, any -> true, s.startedAt()).awaited();
            boolean wasOpen = outcome.kind() != Awaited.Kind.NOTHING;
            return WaitExplanation.of(s, "", wasOpen ? Awaited.nothing("the rollout has ended") : outcome, List.of());
        }
        WaitExplanation why = WaitExplanation.explain(
                        s, state.get().calendar(), n -> agents.node(n).connected(), clock.now(), recipes.status(s))
                .withEvidenceFirst(
                        OutsideChanges.whileWaiting(s, n -> agents.node(n).observation()));
        return journal.full()
                .filter(cause -> !s.status().ended())
                .map(cause -> journalFull(s, why, cause))
                .orElseGet(() -> RestoreCheck.explain(why, s, agents::node));
    }

    /** Whether the nodes are no longer as it has left them. */
    private boolean isPast(RolloutState s) {
        String cluster = s.plan().cluster();
        boolean isLast =
                state.get().last(cluster).filter(r -> r.id().equals(s.id())).isPresent();
        boolean isRepaired = !s.facts().outOfService().isEmpty()
                && state.get().clusterFacts().leftOver(cluster).isEmpty();
        return s.status().ended() && (!isLast || isRepaired);
    }

    /** No result and no answer can be recorded, so the committed state may be behind the nodes. */
    private static WaitExplanation journalFull(RolloutState s, WaitExplanation recorded, String cause) {
        List<String> evidence = List.of(
                "agents keep their results until the journal can record them",
                "at the last recorded change, the rollout was waiting for: " + recorded.waitingFor());
        return WaitExplanation.of(
                        s, RefusalCode.JOURNAL.name(), Awaited.event("space for the journal: " + cause), evidence)
                .withAnswers(List.of());
    }
}
