package dev.rota.coordinator.runtime.advice.model;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.rollback.RejoinPlanner;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a remedy does to the data.
 *
 * @param loses the writes that it takes out of service; empty if there are none
 * @param keepsUntil the time of the newest write that is certain to stay, by which remedies are ranked
 */
public record DataEffect(String keeps, String loses, Instant keepsUntil) {
    public static final DataEffect CURRENT = keeping("the current data");

    /** For work that Rota does not do, and so can promise nothing about. */
    public static final DataEffect UNSTATED = keeping("");

    public static DataEffect keeping(String what) {
        return new DataEffect(what, "", Instant.MAX);
    }

    /** The restore of {@code subject} from a backup of that time. One that keeps no copy of the replaced data ranks below all others. */
    public static DataEffect restoring(String subject, Instant backedUpAt, RestorePolicy policy) {
        return new DataEffect(
                "the data of the backups; " + policy.effect(),
                "what was written to " + subject + " since " + backedUpAt.truncatedTo(ChronoUnit.SECONDS),
                policy == RestorePolicy.DISCARD ? Instant.MIN : backedUpAt);
    }

    /** The effect of a plan's restores; empty if it has none. */
    public static Optional<DataEffect> ofRestores(Situation s, Plan plan) {
        if (plan.rejoins()) {
            return Optional.of(rejoining(s, plan));
        }
        List<RollbackSource.Backup> backups = plan.hops().stream()
                .flatMap(hop -> hop.rollbackOf().stream())
                .flatMap(source -> source.restored().values().stream())
                .toList();
        Optional<DataEffect> effect = backups.stream()
                .map(RollbackSource.Backup::at)
                .min(Comparator.naturalOrder())
                .map(oldest -> restoring(s.name(), oldest, plan.options().restores()));
        return mayLackEarlierWrites(s, backups) ? effect.map(DataEffect::andEarlierWrites) : effect;
    }

    /** The nodes that stay keep all their writes, so this ranks above any backup. */
    private static DataEffect rejoining(Situation s, Plan plan) {
        List<String> joining = plan.hops().get(0).detached();
        List<String> staying = s.nodes().filter(node -> !joining.contains(node)).toList();
        String copy = RejoinPlanner.copyOfOwnData(s.recipe(), plan.nodesWith(Phase.BACKUP), joining);
        return new DataEffect(
                "the data of " + NameLists.text(staying) + "; " + copy,
                "what was written only to " + NameLists.text(joining),
                s.now());
    }

    /** A node with its own replica misses the cluster's writes while it is down, and so does a backup of it. */
    private static boolean mayLackEarlierWrites(Situation s, List<RollbackSource.Backup> backups) {
        boolean nodesHaveReplicas =
                s.recipe().clustering().clustered() && !s.recipe().clustering().dataShared();
        return nodesHaveReplicas && !Collections.disjoint(backups, RolloutHistory.staleBackups(s.idle(), s.name()));
    }

    private DataEffect andEarlierWrites() {
        return new DataEffect(
                keeps, loses + ", and perhaps earlier writes, because a node was down before its backup", keepsUntil);
    }
}
