package dev.rota.coordinator.explain;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.explain.WaitExplanation.Answer;
import dev.rota.coordinator.rollout.cluster.BackupWaiver;
import dev.rota.coordinator.rollout.engine.FailedMigrations;
import dev.rota.coordinator.rollout.engine.NodeRollbackSteps;
import dev.rota.coordinator.rollout.engine.SkipRules;
import dev.rota.coordinator.rollout.engine.WindowCloseRules;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Lists the operator's allowed answers to a hold and their effects on stuck nodes. */
public final class HoldAnswers {
    private HoldAnswers() {}

    public static List<Answer> of(RolloutState s) {
        SortedMap<String, Stuck> stuck = WindowCloseRules.stuck(s);

        List<Answer> answers = new ArrayList<>();
        String retry =
                s.status() instanceof RolloutStatus.Held h ? HoldRemedy.of(s, h).sentence() : "retry the step";
        answers.add(ControlCommand.RETRY.answer(s, retry));
        if (OutsideChanges.outdatedPlan(s)) {
            return answers;
        }
        String migrations = FailedMigrations.names(FailedMigrations.acceptable(s));
        if (!migrations.isEmpty() || !UnknownSteps.migrations(s).isEmpty()) {
            answers.add(ControlCommand.ACCEPT_MIGRATION.answer(
                    s,
                    migrations.isEmpty()
                            ? "if you have verified that the migration finished, continue after it; Rota does not check this"
                            : "complete " + migrations
                                    + " manually, then continue after it; Rota does not check your repair"));
        }
        // A patch is never undone, so its rollback can only return a node to service.
        boolean back = !stuck.isEmpty()
                && !(s.plan().operation().installsPermanently()
                        && stuck.values().stream().allMatch(TurnGates::holds))
                && stuck.keySet().stream()
                        .allMatch(n -> s.rollbacks().containsKey(n)
                                || NodeRollbackSteps.obstacle(s, n).isEmpty());
        if (back) {
            answers.add(ControlCommand.ROLLBACK
                    .answer(s, backwards(s, stuck) + andTheOthers(s, false))
                    .losing(loss(s, stuck)));
            if (!othersToRollBack(s).isEmpty()
                    && !alreadyAll(s)
                    && !othersAreDown(s, stuck)
                    && s.rollbackBan().isEmpty()
                    && s.hop().rollbackPath().obstacle().isEmpty()) {
                answers.add(ControlCommand.ROLLBACK_ALL
                        .answer(s, backTo(s, stuck) + andTheOthers(s, true))
                        .losing(loss(s, stuck)));
            }
        }
        if (s.rollbackBan().filter(NodeRollback.Ban::waivable).isPresent()
                && s.rollbacks().isEmpty()) {
            answers.add(ControlCommand.WAIVE_EVIDENCE.answer(
                    s,
                    "if you know that " + s.hop().from()
                            + " can use the data, allow the rollback; if it cannot, no node may work afterwards"));
        }
        List<String> unsaved = BackupWaiver.blocked(s).stream()
                .filter(n -> BackupWaiver.atBackup(s, n))
                .toList();
        if (!unsaved.isEmpty()) {
            answers.add(ControlCommand.RETRY_NO_BACKUP.answer(
                    s,
                    "continue without this backup; the restore "
                            + (s.plan().options().restores().backsUp()
                                    ? "may then destroy the current data of " + NameLists.text(unsaved)
                                            + ", so copy it yourself first"
                                    : "still moves the data that it replaces aside")));
        }
        boolean skippable = !stuck.isEmpty()
                && stuck.entrySet().stream().allMatch(e -> SkipRules.helps(s, e.getKey(), e.getValue()));
        if (skippable) {
            answers.add(ControlCommand.SKIP.answer(s, without(s, stuck)));
        }
        return answers;
    }

    /** The answer to a rollout that waits for a step which may never end. */
    static Answer forceAbort(RolloutState s) {
        return ControlCommand.FORCE_ABORT.answer(
                s,
                "if a host has died, end the rollout at once; nothing is undone, and steps in progress may still run (admin)");
    }

    /** Why each node cannot be rolled back, as lines of evidence. */
    static List<String> rollbackObstacles(RolloutState s) {
        return WindowCloseRules.stuck(s).keySet().stream()
                .filter(n -> !s.rollbacks().containsKey(n))
                .flatMap(n -> NodeRollbackSteps.obstacle(s, n).stream())
                .map(why -> "no rollback: " + why)
                .distinct()
                .toList();
    }

    /** Describes the pending pause or abort, which follows any answer that continues the rollout. */
    static String asked(RolloutStatus.Stopping st) {
        return st.by() + " requested " + (st.abort() ? "an abort" : "a pause") + " at " + st.at()
                + "; it takes effect at the next safe point after the hold is resolved";
    }

    private static String backwards(RolloutState s, SortedMap<String, Stuck> stuck) {
        return stuck.keySet().stream().map(n -> backwards(s, n)).collect(Collectors.joining("; "));
    }

    private static String backTo(RolloutState s, SortedMap<String, Stuck> stuck) {
        return stuck.keySet().stream()
                .map(n -> NodeRollbackSteps.steps(s, n).isEmpty()
                        ? "leave " + n + " unchanged"
                        : "roll " + n + " back to " + before(s, n))
                .collect(Collectors.joining("; "));
    }

    /** The writes that a rollback takes out of service. Whether peers have a copy is not known. */
    private static String loss(RolloutState s, SortedMap<String, Stuck> stuck) {
        return stuck.keySet().stream()
                .filter(n -> NodeRollbackSteps.wouldRestore(s, n))
                .flatMap(n -> s.backupOf(n).stream())
                .map(backup -> ". In the restore, " + backup.node() + " loses what was written to it since "
                        + backup.startedAt() + "; " + s.restores(backup.node()).effect())
                .collect(Collectors.joining());
    }

    /** Names the release or modules that a node had before its turn. */
    static String before(RolloutState s, String node) {
        return s.plan().reload().isPresent()
                ? "the previous modules"
                : s.plan().reconfiguration().isPresent()
                        ? "its last good configuration"
                        : s.versionBefore(node).text();
    }

    private static String andTheOthers(RolloutState s, boolean all) {
        List<String> others = othersToRollBack(s).stream()
                .filter(n -> all || alreadyAll(s) || TurnGates.rejected(s, n))
                .toList();
        return others.isEmpty()
                ? "; then end the rollout"
                : "; then roll back " + NameLists.text(others) + (others.size() == 1 ? "" : ", one at a time")
                        + "; then end the rollout";
    }

    /** No further node could pass its take-out gate. */
    private static boolean othersAreDown(RolloutState s, SortedMap<String, Stuck> stuck) {
        return s.status() instanceof RolloutStatus.Held h
                && (h.is(HoldCode.QUORUM) || !stuck.keySet().containsAll(h.faulty()));
    }

    private static boolean alreadyAll(RolloutState s) {
        return s.rollbacks().values().stream().anyMatch(NodeRollback::all);
    }

    /** The nodes that are upgraded, in service and not stuck. */
    private static List<String> othersToRollBack(RolloutState s) {
        return NodeRollbackSteps.latestFirst(s).stream()
                .filter(n -> !s.facts().outOfService().contains(n)
                        && !WindowCloseRules.stuck(s).containsKey(n))
                .toList();
    }

    private static String backwards(RolloutState s, String node) {
        if (s.rollbacks().containsKey(node)) {
            return "continue rolling " + node + " back to " + before(s, node);
        }
        List<PlannedStep> way = NodeRollbackSteps.steps(s, node);
        if (way.isEmpty()) {
            return "leave " + node + " unchanged (nothing to roll back)";
        }
        return (s.plan().operation().installsPermanently()
                        ? "return " + node + " to service without downgrading any package"
                        : "roll " + node + " back to " + before(s, node))
                + way.stream().map(PlannedStep::phase).map(Phase::label).collect(Collectors.joining(", ", " (", ")"));
    }

    private static String without(RolloutState s, Map<String, Stuck> stuck) {
        return stuck.entrySet().stream()
                .map(e -> SkipRules.effect(s, e.getKey(), e.getValue()))
                .distinct()
                .collect(Collectors.joining("; "));
    }
}
