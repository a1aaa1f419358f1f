package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.state.NodeState.Stuck;
import dev.rota.coordinator.legacy.state.Skip;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;

final class Skipping {
    private static final Set<Phase> WITHOUT_BEARING = EnumSet.of(Phase.ANNOUNCE, Phase.CLEANUP);

    private Skipping() {}

    static boolean allowed(RolloutState s, String node, Stuck stuck) {
        if (s.back().containsKey(node)) {
            return false;
        }
        boolean lastHop = s.plan().endOf(s.hop()) == s.plan().batches().size();
        boolean mayStayBehind = !s.plan().runsSql(s.hop()) && s.hop().mode() == Mode.SOFT && lastHop;
        return stepOnly(s, node, stuck) || (mayStayBehind && !WayBackFrom.tookEffect(s, node));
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
