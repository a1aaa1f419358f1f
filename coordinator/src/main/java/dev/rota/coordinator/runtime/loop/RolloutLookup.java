package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import java.util.Optional;

/** Resolves the ways in which operators name a rollout. */
public final class RolloutLookup {
    private RolloutLookup() {}

    /** Finds a rollout by id, id prefix or cluster name. A cluster resolves to its active rollout, or else its newest. */
    public static RolloutState find(CoordinatorState s, String ref) throws Refusal {
        Optional<RolloutState> exact = s.rollout(ref);
        if (exact.isPresent()) {
            return exact.get();
        }
        Optional<RolloutState> ofCluster = s.active(ref).or(() -> s.last(ref));
        if (ofCluster.isPresent()) {
            return ofCluster.get();
        }
        var begins = s.rollouts().values().stream()
                .filter(r -> !ref.isEmpty() && r.id().startsWith(ref))
                .toList();
        if (begins.size() == 1) {
            return begins.get(0);
        }
        throw new Refusal(
                Kind.NOT_FOUND,
                RefusalCode.NO_ROLLOUT,
                begins.isEmpty()
                        ? "there is no rollout '" + ref + "'; see 'rota rollouts list'"
                        : "'" + ref + "' is ambiguous: it matches " + begins.size() + " rollouts");
    }
}
