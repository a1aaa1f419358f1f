package dev.rota.coordinator.runtime.agents;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.internal.restic.Snapshot;
import dev.rota.wire.agent.v1.BackupCopy;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.RepositoryCheck;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The state of a node's copies.
 *
 * @param newest when the backup of its newest copy was made
 */
public record CopyStatus(Optional<Instant> newest, Optional<Trouble> problem) {
    /**
     * Why the copies cannot be relied on.
     *
     * @param lost whether a copy that was made is affected
     * @param incident tells it from an earlier one, so that it is notified once; empty if it needs no notification
     */
    public record Trouble(DiagnosticCode code, String sentence, boolean lost, Optional<String> incident) {}

    /** {@code check} is the latest one of the node's repository, which another node may have made. */
    static CopyStatus of(
            String node,
            CopyPolicy policy,
            BackupList list,
            RepositoryCheck check,
            List<RolloutState> rollouts,
            Instant now) {
        Optional<Instant> newest = list.getCopiesList().stream()
                .filter(copy -> !copy.getForeign())
                .map(BackupCopy::getBackup)
                .map(backup -> TimeCodec.instant(backup.getAt()))
                .max(Comparator.naturalOrder());
        Optional<RolloutState> uncopied = endedBeforeCopy(rollouts, node);
        Optional<Trouble> problem;
        if (!list.getRepositoryProblem().isEmpty()) {
            problem = missing(node + " cannot read its repository: " + list.getRepositoryProblem(), Optional.empty());
        } else if (!check.getDamage().isEmpty()) {
            problem = lost(
                    DiagnosticCode.COPY_DAMAGED,
                    "the copies may not be restorable, because restic's check fails for " + check.getDamage(),
                    Long.toString(check.getDamagedSince().getSeconds()));
        } else if (!list.getCopyFailure().isEmpty()) {
            problem = missing(
                    "copying the backups of " + node + " off the host fails: " + list.getCopyFailure(),
                    Optional.empty());
        } else if (!list.getLostCopy().isEmpty()) {
            String snapshot = Snapshot.shortId(list.getLostCopy());
            problem = lost(
                    DiagnosticCode.COPY_MISSING,
                    "the latest copy of " + node + ", snapshot " + snapshot + ", is no longer in "
                            + policy.repository(),
                    snapshot);
        } else if (uncopied.isPresent()) {
            problem = missing(
                    "the latest backup of " + node + " was not copied off the host: rollout "
                            + uncopied.get().id() + " ended before its copy",
                    Optional.empty());
        } else if (newest.isEmpty()) {
            problem = missing(node + " has no copy of a backup in " + policy.repository(), Optional.empty());
        } else if (newest.get().plus(policy.maxAge()).isBefore(now)) {
            problem = missing(
                    "the newest copy of " + node + " is of " + newest.get().truncatedTo(ChronoUnit.SECONDS)
                            + ", and older than max_age (" + Text.duration(policy.maxAge()) + ")",
                    Optional.of(node + "/" + newest.get().getEpochSecond()));
        } else {
            problem = Optional.empty();
        }
        return new CopyStatus(newest, problem);
    }

    private static Optional<Trouble> missing(String sentence, Optional<String> incident) {
        return Optional.of(new Trouble(DiagnosticCode.COPY_MISSING, sentence, false, incident));
    }

    private static Optional<Trouble> lost(DiagnosticCode code, String sentence, String incident) {
        return Optional.of(new Trouble(code, sentence, true, Optional.of(incident)));
    }

    /** The last rollout that backed the node up for a copy, if it ended before that step. The agent knows only of the copies that it began. */
    private static Optional<RolloutState> endedBeforeCopy(List<RolloutState> rollouts, String node) {
        return Lists.reverse(rollouts).stream()
                .filter(r -> r.plan().nodesWith(Phase.COPY).contains(node))
                .filter(r -> r.historyOf(node).stream().anyMatch(StepRecord::madeBackup))
                .findFirst()
                .filter(r -> r.status().ended() && r.attempts(node, Phase.COPY) == 0);
    }
}
