package dev.rota.coordinator.runtime.advice;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.advice.model.Downtime;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Drops checked remedies that would be accepted, but add nothing to the others. */
final class RemedyFilter {
    /** These plans do other work than the active rollout, so they are worth offering even while it can continue. */
    private static final Set<RemedyType> OTHER_WORK =
            EnumSet.of(RemedyType.RESTART, RemedyType.LAST_GOOD, RemedyType.REPLAN);

    private RemedyFilter() {}

    /** The remedies that no other one makes unnecessary. */
    static List<Remedy> withoutRedundant(Situation s, List<Remedy> all) {
        return all.stream()
                .filter(remedy -> !acceptsDriftBeforeDataIsKnown(remedy, all))
                .filter(remedy -> !acceptsDriftThatRejoinEnds(s, remedy, all))
                .filter(remedy -> !restartsWhatRepairReturns(s, remedy, all))
                .toList();
    }

    /** A statement about the data also records the node's state, and accepting the drift alone would leave the question open. */
    private static boolean acceptsDriftBeforeDataIsKnown(Remedy remedy, List<Remedy> all) {
        return remedy.type() == RemedyType.ACCEPT && all.stream().anyMatch(other -> other.type() == RemedyType.DATA);
    }

    /** A repair does less than a restart, because it stops nothing. The restart is the fallback once the repair has failed twice. */
    private static boolean restartsWhatRepairReturns(Situation s, Remedy remedy, List<Remedy> all) {
        return remedy.type() == RemedyType.RESTART
                && all.stream()
                        .filter(other -> other.type() == RemedyType.REPAIR)
                        .anyMatch(repair -> !repair.failedRepeatedly()
                                && repair.verifiedNodes().containsAll(s.nodesDown()));
    }

    /** If an edit has failed a restart, the remedy that undoes the edit says what it does, and "roll back" suggests another release. */
    static boolean rollsBackInsteadOfEdit(Situation s, Remedy remedy, List<Remedy> all) {
        boolean rollsBack = remedy.type() == RemedyType.ROLLBACK || remedy.type() == RemedyType.ROLLBACK_ALL;
        boolean restartIsHeld = s.active()
                .filter(r -> r.plan().operation() instanceof Operation.Restart)
                .isPresent();
        return rollsBack
                && restartIsHeld
                && all.stream()
                        .anyMatch(other -> other.type() == RemedyType.LAST_GOOD
                                && !other.blocked()
                                && other.failures() == 0
                                && other.downtime() == Downtime.NONE);
    }

    /** Manual work that a rejoin does instead is a last resort, or it would rank first for losing nothing that Rota knows of. A member that has merely stopped should still be started first. */
    static Remedy behindRejoin(Situation s, Remedy manual, List<Remedy> checked) {
        boolean joinsManually = manual.precondition()
                .filter(task -> task.is(HoldCode.MEMBERS_DISAGREE))
                .isPresent();
        boolean cannotSimplyStart =
                !manual.subject().isEmpty() && (s.lacksClusterData(manual.subject()) || s.mixedReleases());
        // A running node that fails in a partition probably lacks the data of the other side.
        boolean failsApart = s.has(HoldCode.MEMBERS_DISAGREE) && s.healthy(manual.subject());
        return canRejoin(checked) && (joinsManually || cannotSimplyStart || failsApart)
                ? manual.despite(Drawback.RISKS_DATA)
                : manual;
    }

    /** Whether the manual work is only the command of a checked remedy that completes the reload. */
    static boolean repeatsCompletion(Remedy manual, List<Remedy> checked) {
        return manual.precondition()
                        .filter(task -> task.code().equals(DiagnosticCode.MODULES_DIFFER.name()))
                        .isPresent()
                && checked.stream().anyMatch(other -> other.type() == RemedyType.COMPLETE);
    }

    /** The answer that simply continues the active rollout, if nothing speaks against it. A running rollout may wait for what blocks it. */
    static Optional<Remedy> continuation(List<Remedy> all) {
        return all.stream()
                .filter(Remedy::continuesRollout)
                .findFirst()
                .filter(answer -> !answer.lastResort() && !answer.failedRepeatedly() && !answer.unrelated())
                .filter(answer -> !answer.blocked() || answer.type() == RemedyType.FOLLOW);
    }

    /** While the active rollout can continue, aborting it for a new plan of the same work gains nothing. */
    static List<Remedy> withoutRivalPlans(List<Remedy> all) {
        if (continuation(all).isEmpty()) {
            return all;
        }
        return all.stream()
                .filter(remedy -> remedy.plan().isEmpty() || OTHER_WORK.contains(remedy.type()))
                .toList();
    }

    /**
     * The rollbacks that are offered beside the other remedies. The list ends with the first that needs nothing from the operator, because
     * the ones after it only lose more.
     */
    static List<Remedy> offeredRollbacks(Situation s, List<Remedy> rollbacks, List<Remedy> others) {
        boolean restoreIsInProgress = continuation(others)
                .filter(Remedy::loses)
                .filter(answer -> contains(rollbacks, answer))
                .isPresent();
        if (restoreIsInProgress) {
            return List.of();
        }
        List<Remedy> offered = new ArrayList<>();
        for (Remedy rollback : rollbacks) {
            if (!contains(others, rollback)) {
                offered.add(rollback.withUnrelated(!upgradeIsSuspected(s)));
            }
            if (rollback.precondition().isEmpty()) {
                break;
            }
        }
        return offered;
    }

    /** Whether anything points to the last upgrade as the cause of the trouble. */
    private static boolean upgradeIsSuspected(Situation s) {
        boolean onlyAwaitsCalendar = s.nodes().allMatch(s::works)
                && s.active()
                        .filter(r -> r.status() instanceof RolloutStatus.WaitingForCalendar)
                        .isPresent();
        if (onlyAwaitsCalendar) {
            return false;
        }
        boolean unfinished = s.upgrade()
                .filter(upgrade -> s.unsuccessful().stream().anyMatch(upgrade::involves))
                .isPresent();
        return unfinished
                || s.mixedReleases()
                || s.dataInDoubt()
                || s.doubtAboutData().isPresent();
    }

    /** The members of the other nodes have changed only because one is missing. */
    private static boolean acceptsDriftThatRejoinEnds(Situation s, Remedy remedy, List<Remedy> all) {
        boolean nodeIsApart =
                s.has(HoldCode.MEMBERS_DISAGREE) || s.nodesDown().stream().anyMatch(s::lacksClusterData);
        boolean rejoinIsHeld = s.active().filter(r -> r.plan().rejoins()).isPresent();
        return remedy.type() == RemedyType.ACCEPT && (rejoinIsHeld || (nodeIsApart && canRejoin(all)));
    }

    private static boolean canRejoin(List<Remedy> remedies) {
        return remedies.stream()
                .anyMatch(remedy ->
                        remedy.type() == RemedyType.REJOIN && !remedy.lastResort() && !remedy.failedRepeatedly());
    }

    private static boolean contains(List<Remedy> remedies, Remedy wanted) {
        return remedies.stream().anyMatch(remedy -> remedy.name().equals(wanted.name()));
    }
}
