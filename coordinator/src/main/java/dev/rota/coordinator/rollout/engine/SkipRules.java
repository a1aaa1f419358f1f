package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.Skip;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what an operator may skip: a whole turn that has changed nothing yet, or a step with no bearing on safety. A
 * manual undrain needs only a retry. Skipping a failed SQL step confirms that the operator has run its statements.
 */
public final class SkipRules {
    private static final Set<Phase> WITHOUT_BEARING = EnumSet.of(Phase.ANNOUNCE, Phase.CLEANUP);

    private SkipRules() {}

    /** Why going on without the node's step, or its turn, is not safe, if it is not. */
    public static Optional<String> obstacle(RolloutState s, String node, Stuck stuck) {
        if (s.rollbacks().containsKey(node)) {
            return Optional.of(node + " is rolling back, and rollback steps cannot be skipped");
        }
        if (stepOnly(s, node, stuck)) {
            return Optional.empty();
        }
        if (s.plan().runsSql(s.hop())) {
            return Optional.of("the hop changes the shared database, so no node may stay behind");
        }
        if (s.hop().mode() != Mode.SOFT) {
            return Optional.of("in a full stop no node may stay behind");
        }
        if (s.changed(node)) {
            return Optional.of(node + " has already been changed, so its turn needs the "
                    + stuck.phase().label() + " step");
        }
        boolean lastHop = s.plan().endOf(s.hop()) == s.plan().batches().size();
        return lastHop
                ? Optional.empty()
                : Optional.of("the upgrade path continues beyond " + s.hop().to() + ", and " + node
                        + " would be left behind on " + s.hop().from() + ": a cluster may run at most two versions");
    }

    private static boolean stepOnly(RolloutState s, String node, Stuck stuck) {
        return WITHOUT_BEARING.contains(stuck.phase())
                || stuck.phase().runsSql()
                || PendingEffects.undoes(s, node, stuck.step());
    }

    /** Goes on without. */
    static RolloutState skip(RolloutState s, String node, Stuck stuck, String by, Instant now) {
        boolean turn = !stepOnly(s, node, stuck);
        return s.with(new Skip(node, stuck.phase(), turn, by, now)).with(node, turn ? stuck.leaveOut() : stuck.skip());
    }

    /** What is left out, for an operator. */
    public static String effect(RolloutState s, String node, Stuck stuck) {
        if (stuck.phase().runsSql()) {
            return "continue; only after you have run the remaining statements of this step yourself";
        }
        if (PendingEffects.undoes(s, node, stuck.step())) {
            return "continue without undoing the " + stuck.phase().label() + " step of " + node
                    + "; 'rota doctor' lists it as a leftover";
        }
        return WITHOUT_BEARING.contains(stuck.phase())
                ? "continue without the " + stuck.phase().label() + " step of " + node
                : "continue without " + node + ", which stays unchanged";
    }
}
