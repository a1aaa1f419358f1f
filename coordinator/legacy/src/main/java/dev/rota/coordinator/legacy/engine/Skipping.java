package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.state.NodeState.Stuck;
import dev.rota.coordinator.legacy.state.Skip;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Frozen copy of {@code rollout.Skipping} as of journal format 6. */
final class Skipping {
    private static final Set<Phase> WITHOUT_BEARING = EnumSet.of(Phase.ANNOUNCE, Phase.CLEANUP);

    private Skipping() {}

    static Optional<String> obstacle(RolloutState s, String node, Stuck stuck) {
        if (s.back().containsKey(node)) {
            return Optional.of(node + " goes back, and nothing of that may be left out");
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
        if (WayBackFrom.tookEffect(s, node)) {
            return Optional.of(node + " is no longer as it was before its turn, which "
                    + stuck.phase().label() + " is a part of");
        }
        boolean lastHop = s.plan().endOf(s.hop()) == s.plan().batches().size();
        return lastHop
                ? Optional.empty()
                : Optional.of("the way goes on beyond " + s.hop().to() + ", and " + node + " would be left behind on "
                        + s.hop().from() + ": a cluster holds at most two versions");
    }

    private static boolean stepOnly(RolloutState s, String node, Stuck stuck) {
        return WITHOUT_BEARING.contains(stuck.phase())
                || stuck.phase().runsSql()
                || Outstanding.undoes(s, node, stuck.step());
    }

    static RolloutState skip(RolloutState s, String node, Stuck stuck, String by, Instant now) {
        boolean turn = !stepOnly(s, node, stuck);
        return s.with(new Skip(node, stuck.phase(), turn, by, now)).with(node, turn ? stuck.leaveOut() : stuck.skip());
    }
}
