package dev.rota.coordinator.rollout.cluster;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.Skip;
import java.time.Instant;
import java.util.List;

/** The operator's {@code --no-backup} in a hold, which gives up the data that a restore replaces (safety rule 29). */
public final class BackupWaiver {
    private BackupWaiver() {}

    /** The stuck nodes that cannot get past the step which keeps their data. */
    public static List<String> blocked(RolloutState s) {
        return s.nodes().keySet().stream()
                .filter(node -> s.restores(node).keeps() && (s.rollbacks().containsKey(node) || restoresBackups(s)))
                .filter(node -> s.node(node) instanceof Stuck stuck
                        && stuck.gate().isEmpty()
                        && (stuck.phase() == Phase.RESTORE
                                || (stuck.phase() == Phase.CHECK && checksRoomForBackup(s, node))
                                || (stuck.phase() == Phase.BACKUP && !needsBackupToJoin(s, node))))
                .toList();
    }

    /** Gives up only what is in the way: after a backup is skipped, the restore still keeps what it can. */
    public static RolloutState record(RolloutState state, List<String> nodes, String by, Instant now) {
        RolloutState s = state;
        for (String node : nodes) {
            s = s.with(new Skip(node, atBackup(s, node) ? Phase.BACKUP : Phase.RESTORE, false, by, now));
        }
        return s;
    }

    public static boolean atBackup(RolloutState s, String node) {
        return s.node(node) instanceof Stuck stuck && stuck.phase() == Phase.BACKUP;
    }

    private static boolean checksRoomForBackup(RolloutState s, String node) {
        return s.rollbacks().containsKey(node) && s.restores(node).backsUp();
    }

    private static boolean restoresBackups(RolloutState s) {
        return s.hop().rollbackOf().filter(RollbackSource::restores).isPresent();
    }

    /** Safety rules 3 and 4 cannot be waived. */
    private static boolean needsBackupToJoin(RolloutState s, String node) {
        return s.hasAhead(node, Phase.JOIN) && !s.hop().detached().contains(node);
    }
}
