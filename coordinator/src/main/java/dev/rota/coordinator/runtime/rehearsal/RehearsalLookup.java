package dev.rota.coordinator.runtime.rehearsal;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.Optional;

/** Resolves what operators type for a rehearsal: its id, a cluster or a plan. */
public final class RehearsalLookup {
    private RehearsalLookup() {}

    /** The rehearsal with this id, or the newest of this cluster or plan. */
    public static Rehearsal newest(StateReader state, String subject) throws Refusal {
        Rehearsals all = state.get().registry().rehearsals();
        Optional<Rehearsal> found = all.find(subject);
        if (found.isPresent()) {
            return found.get();
        }
        if (state.get().inventory().cluster(subject).isPresent()) {
            return all.of(subject).stream()
                    .findFirst()
                    .orElseThrow(() -> notFound("cluster " + subject + " has no rehearsal"));
        }
        Plan plan = plan(state, subject, "rehearsal, cluster or plan");
        return RehearsalRules.newest(all, plan).orElseThrow(() -> notFound("plan " + subject + " has no rehearsal"));
    }

    /** The rehearsal with this id, or the failed one that blocks this plan, or else the newest of the plan or cluster. */
    static Rehearsal blocking(StateReader state, String subject) throws Refusal {
        Rehearsals all = state.get().registry().rehearsals();
        Optional<Rehearsal> found = all.find(subject);
        if (found.isEmpty() && state.get().inventory().cluster(subject).isEmpty()) {
            found = RehearsalRules.failure(all, plan(state, subject, "rehearsal, cluster or plan"));
        }
        return found.isPresent() ? found.get() : newest(state, subject);
    }

    private static Plan plan(StateReader state, String subject, String expected) throws Refusal {
        if (subject.isEmpty() || state.get().plans().keySet().stream().noneMatch(id -> id.startsWith(subject))) {
            throw notFound("there is no " + expected + " '" + subject + "'");
        }
        return state.plan(subject);
    }

    private static Refusal notFound(String sentence) {
        return new Refusal(Refusal.Kind.NOT_FOUND, RefusalCode.NO_REHEARSAL, sentence);
    }
}
