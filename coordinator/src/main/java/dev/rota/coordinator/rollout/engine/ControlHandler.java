package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.MigrationFacts;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.cluster.BackupWaiver;
import dev.rota.coordinator.rollout.cluster.CopyAbort;
import dev.rota.coordinator.rollout.state.Amendment;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.RolloutStatus.Paused;
import dev.rota.coordinator.rollout.state.RolloutStatus.Running;
import dev.rota.coordinator.rollout.state.RolloutStatus.Stopping;
import dev.rota.coordinator.rollout.state.RolloutStatus.Unconfirmed;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.Transition;
import dev.rota.coordinator.rollout.state.Transition.Accepted;
import dev.rota.coordinator.rollout.state.Transition.Rejected;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Handles an operator's commands: confirm, pause, resume, abort, retry, rollback and skip. */
final class ControlHandler {
    private ControlHandler() {}

    static Transition confirmed(RolloutState s, Event.Confirmed e) {
        if (!(s.status() instanceof Unconfirmed u)) {
            return new Rejected(
                    RefusalCode.NOT_NOW,
                    "rollout " + s.id() + " is " + s.status().label() + " and needs no confirmation");
        }
        List<String> unknown =
                e.steps().stream().filter(id -> !u.open().contains(id)).toList();
        if (!unknown.isEmpty()) {
            return new Rejected(
                    RefusalCode.NO_STEP,
                    "rollout " + s.id() + " is not waiting for " + String.join(", ", unknown) + "; it is waiting for "
                            + String.join(", ", u.open()));
        }
        NodeFacts facts = s.facts();
        for (String id : e.steps().isEmpty() ? u.open() : e.steps()) {
            facts = facts.confirmed(id);
        }
        RolloutState on = s.with(facts).with(u.continues());
        // The batch was opened before its manual steps, so the scheduler would pause only after it.
        boolean mayPause = on.unconfirmed().isEmpty() && atSafePoint(on);
        if (mayPause && on.status() instanceof Stopping asked && !asked.abort()) {
            return new Accepted(on.with(new Paused(asked.by(), e.at())));
        }
        return new Accepted(CalendarGate.waited(s) ? BackupFreshness.resume(on, e.at()) : on);
    }

    /** Whether the current batch begins at a safe point, and none of its steps has started. */
    private static boolean atSafePoint(RolloutState s) {
        return s.rollbacks().isEmpty()
                && s.currentBatch().filter(Plan.Batch::safePoint).isPresent()
                && s.batchNodes().allMatch(node -> s.node(node) instanceof NodeState.Ready ready && ready.step() == 0);
    }

    static Transition controlled(RolloutState s, Event.Controlled e) {
        if (!e.noBackup() || !(s.status() instanceof Held)) {
            return apply(s, e);
        }
        boolean retries = e.control() == Event.Control.RETRY;
        List<String> nodes = new ArrayList<>(BackupWaiver.blocked(s));
        WindowCloseRules.stuck(s).keySet().stream()
                .filter(node -> !retries && s.restores(node).keeps() && NodeRollbackSteps.wouldRestore(s, node))
                .forEach(nodes::add);
        if (retries && nodes.isEmpty()) {
            return new Rejected(
                    RefusalCode.NOT_NOW,
                    "rollout " + s.id() + " is not held at a backup that --no-backup can give up; see 'rota why "
                            + s.id() + "'");
        }
        Transition result = apply(BackupWaiver.record(s, nodes, e.by(), e.at()), e);
        if (!(result instanceof Accepted accepted)) {
            return result;
        }
        RolloutState next = accepted.state();
        for (String node : nodes) {
            if (s.node(node) instanceof Stuck stuck && stuck.phase() == Phase.BACKUP) {
                next = next.with(node, stuck.skip());
            }
        }
        return new Accepted(next);
    }

    private static Transition apply(RolloutState s, Event.Controlled e) {
        return switch (e.control()) {
            case PAUSE -> pause(s, e);
            case RESUME -> resume(s, e.at());
            case ABORT -> abort(s, e);
            case RETRY -> {
                if (!e.acceptReason().isEmpty()) {
                    yield acceptMigration(s, e);
                }
                yield s.status() instanceof Held h ? new Accepted(retry(s, h)) : refuse(s, "retried");
            }
            case ROLLBACK -> rollback(s, e, false);
            case ROLLBACK_ALL -> rollback(s, e, true);
            case SKIP -> skip(s, e);
        };
    }

    private static Transition pause(RolloutState s, Event.Controlled e) {
        Stopping pausing = new Stopping(false, e.by(), e.at());
        if (s.status() instanceof Held h && h.asked().isEmpty()) {
            return new Accepted(s.with(h.with(Optional.of(pausing))));
        }
        if (s.status() instanceof Unconfirmed u && u.asked().isEmpty()) {
            return new Accepted(s.with(new Unconfirmed(u.open(), u.since(), Optional.of(pausing))));
        }
        if (s.status() instanceof WaitingForCalendar) {
            return new Accepted(s.with(new Paused(e.by(), e.at())));
        }
        return s.status() instanceof Running ? new Accepted(s.with(pausing)) : refuse(s, "paused");
    }

    private static Transition resume(RolloutState s, Instant now) {
        if (s.status() instanceof Paused) {
            RolloutState on = s.with(new Running());
            return new Accepted(
                    CalendarGate.waited(s)
                            ? BackupFreshness.resume(CalendarGate.open(s) ? on : StepScheduler.open(on), now)
                            : StepScheduler.open(on));
        }
        if (s.status() instanceof Unconfirmed u) {
            boolean pauseRequested =
                    u.asked().filter(stopping -> !stopping.abort()).isPresent();
            return pauseRequested
                    ? new Accepted(s.with(new Unconfirmed(u.open(), u.since(), Optional.empty())))
                    : new Rejected(
                            RefusalCode.NOT_NOW,
                            "rollout " + s.id()
                                    + " waits for manual steps, and continues when they are confirmed; see 'rota why "
                                    + s.id() + "'");
        }
        if (s.status() instanceof WaitingForCalendar b) {
            return new Rejected(
                    RefusalCode.NOT_NOW, "rollout " + s.id() + " is not paused, but waiting: " + b.sentence());
        }
        return s.status() instanceof Stopping st && !st.abort()
                ? new Accepted(s.with(new Running()))
                : refuse(s, "resumed");
    }

    private static Transition abort(RolloutState s, Event.Controlled e) {
        if (!e.acceptReason().isEmpty()) {
            String why = "in progress when " + e.by() + " forced the abort: " + e.acceptReason();
            return new Accepted(StepResultHandler.abandon(s, why, e.at())
                    .closing("")
                    .with(new RolloutStatus.Aborted(e.by(), e.at())));
        }
        if (s.status() instanceof Running || (s.status() instanceof Stopping st && !st.abort())) {
            return new Accepted(s.with(new Stopping(true, e.by(), e.at())));
        }
        boolean waits = s.status().waitsSince().isPresent();
        if (BudgetRules.anyContinues(s) || (waits && (EarlyAbort.returnsService(s) || CopyAbort.inProgress(s)))) {
            return new Accepted(s.with(new Stopping(true, e.by(), e.at())));
        }
        return waits
                ? new Accepted(StepScheduler.abort(s, e.by(), e.at()))
                : new Rejected(
                        RefusalCode.NOT_NOW,
                        "rollout " + s.id()
                                + " is already aborting and ends at the next safe point; follow it with 'rota rollouts watch "
                                + s.id()
                                + "'. If a host has died, an admin can end it at once with 'rota rollouts abort "
                                + s.id()
                                + " --force --reason TEXT'");
    }

    private static Transition refuse(RolloutState s, String verb) {
        return new Rejected(
                RefusalCode.NOT_NOW, "rollout " + s.id() + " is " + s.status().label() + " and cannot be " + verb);
    }

    private static Transition rollback(RolloutState state, Event.Controlled e, boolean all) {
        if (!(state.status() instanceof Held h)) {
            return refuse(state, "rolled back");
        }
        String ofAll = state.rollbackBan()
                .map(ban -> ban.why() + "; see 'rota why " + state.id() + "'")
                .orElse(state.hop().rollbackPath().obstacle());
        if (all && !ofAll.isEmpty() && !state.facts().upgraded().isEmpty()) {
            return new Rejected(RefusalCode.NO_WAY_BACK, "the upgraded nodes cannot be rolled back: " + ofAll);
        }
        RolloutState s = state.with(h.continues()).closing("");
        for (Map.Entry<String, Stuck> stuck : WindowCloseRules.stuck(state).entrySet()) {
            String node = stuck.getKey();
            Optional<String> obstacle =
                    state.rollbacks().containsKey(node) ? Optional.empty() : NodeRollbackSteps.obstacle(state, node);
            if (obstacle.isPresent()) {
                return new Rejected(
                        RefusalCode.NO_WAY_BACK,
                        node + " cannot be rolled back: " + obstacle.get() + "; see 'rota why " + state.id() + "'");
            }
            NodeRollback begun = state.rollbacks().get(node);
            s = begun == null
                    ? FailureHandler.startRollback(s, node, stuck.getValue(), e.by(), h.sentence(), all, e.at())
                    : s.turned(node, all ? begun.andAll() : begun).with(node, again(s, node, stuck.getValue()));
        }
        return s.nodes().equals(state.nodes()) ? refuse(state, "rolled back: no node is stuck") : new Accepted(s);
    }

    private static Transition skip(RolloutState state, Event.Controlled e) {
        if (!(state.status() instanceof Held h)) {
            return refuse(state, "skipped");
        }
        RolloutState s = state.with(h.continues()).closing("");
        for (Map.Entry<String, Stuck> stuck : WindowCloseRules.stuck(state).entrySet()) {
            Optional<String> obstacle = SkipRules.obstacle(state, stuck.getKey(), stuck.getValue());
            if (obstacle.isPresent()) {
                return new Rejected(
                        RefusalCode.NOT_SAFE_TO_SKIP,
                        "rollout " + state.id() + " cannot skip " + stuck.getKey() + ": " + obstacle.get()
                                + "; see 'rota why " + state.id() + "'");
            }
            List<String> faulty = SkipRules.faultyOthers(state, stuck.getKey(), stuck.getValue());
            s = SkipRules.skip(s, stuck.getKey(), stuck.getValue(), faulty, e.by(), e.at());
        }
        return s.nodes().equals(state.nodes()) ? refuse(state, "skipped: no node is stuck") : new Accepted(s);
    }

    private static Transition acceptMigration(RolloutState state, Event.Controlled e) {
        List<StepRecord> failed = FailedMigrations.acceptable(state);
        List<StepRecord> unknown = UnknownSteps.migrations(state);
        if (!(state.status() instanceof Held h) || (failed.isEmpty() && unknown.isEmpty())) {
            return new Rejected(
                    RefusalCode.NOT_NOW,
                    "rollout " + state.id() + " is not held at a migration that can be accepted; see 'rota why "
                            + state.id() + "'");
        }
        String accepted = e.by() + " at " + Instant.ofEpochSecond(e.at().getEpochSecond()) + ": " + e.acceptReason();
        RolloutState s = state;
        for (StepRecord step : failed) {
            s = s.withFact(step, MigrationFacts.ACCEPTED, accepted);
        }
        StepReport done = new StepReport(
                StepReport.Outcome.DONE,
                "",
                "",
                "",
                "",
                0,
                0,
                0,
                new TreeMap<>(Map.of(MigrationFacts.ACCEPTED, accepted)));
        for (StepRecord step : unknown) {
            s = StepResultHandler.late(s, step, done, e.at());
        }
        return new Accepted(retry(s, h));
    }

    static Transition recipeAdopted(RolloutState state, Event.RecipeAdopted e) {
        if (state.status().waitsSince().isEmpty()
                || state.nodes().values().stream().anyMatch(NodeState.Working.class::isInstance)) {
            return new Rejected(
                    RefusalCode.NOT_NOW,
                    "rollout " + state.id() + " has steps in progress; adopt the recipe once it is held or paused");
        }
        RolloutState s = state.amended(
                e.plan(), new Amendment(Amendment.Kind.RECIPE_ADOPTED, state.batch(), e.by(), e.at(), e.sentence()));
        // A retry would also renew a spent budget or override a closed window, which the admin did not ask for.
        return new Accepted(
                s.status() instanceof Held h && !h.is(HoldCode.BUDGET_EXCEEDED) && !h.is(HoldCode.WINDOW_CLOSED)
                        ? retry(s, h)
                        : s);
    }

    private static RolloutState retry(RolloutState state, Held held) {
        RolloutState s = BudgetRules.reset(state).with(held.continues()).closing("");
        for (Map.Entry<String, Stuck> stuck : WindowCloseRules.stuck(state).entrySet()) {
            s = s.with(stuck.getKey(), again(s, stuck.getKey(), stuck.getValue()));
        }
        return s;
    }

    private static NodeState again(RolloutState s, String node, Stuck stuck) {
        return UnknownSteps.completed(s, node) ? stuck.skip() : stuck.retry();
    }
}
