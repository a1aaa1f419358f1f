package dev.rota.coordinator.runtime.advice.check;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Configuration;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.engine.WindowCloseRules;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.rollout.turn.TurnGates;
import dev.rota.coordinator.runtime.advice.model.DataEffect;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Downtime;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.RecipeAdoption;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.runtime.request.Steps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks a remedy that continues the active rollout, with the engine and the survey. */
public record ControlCheck(RolloutCommands commands, RecipeAdoption adoption) {
    /** Skipping one of these phases leaves the cluster in a state that nothing has checked. */
    private static final Set<Phase> UNSAFE_TO_SKIP = EnumSet.of(Phase.VERIFY, Phase.FINALIZE, Phase.CONTRACT);

    /** Checks the remedy of leaving a rollout alone. */
    static Remedy follow(Situation s, Remedy draft, RolloutState r) {
        Remedy remedy = continuing(s, draft, r, r);
        if (r.status() instanceof RolloutStatus.WaitingForCalendar wait) {
            remedy = remedy.blockedBy(wait.code(), "resolve or await what stops it (" + wait.sentence() + ")");
            return wait.code().equals(CalendarAdmission.STALE_PLAN) ? remedy.despite(Drawback.OBSTRUCTED) : remedy;
        }
        return remedy;
    }

    /** Checks an answer to a rollout that waits for an operator. */
    Remedy answer(Situation s, Remedy draft, RolloutState r, ControlCommand command) throws Refusal {
        Optional<Event> event = event(command, s.now());
        RolloutState after =
                event.isPresent() ? commands.preview(r, event.get(), s.survey().nodes()) : r;
        Remedy remedy = withComingRestores(s, continuing(s, draft, r, after), after);
        boolean turnsBack = after.rollbacks().size() > r.rollbacks().size();
        remedy = switch (command) {
            case RETRY -> RetryAssessment.applyTo(remedy, s, r);
            // On a node that is being rolled back already, these commands only retry its failed step.
            case ROLLBACK, ROLLBACK_ALL ->
                turnsBack ? rollback(s, remedy, r, command) : RetryAssessment.applyTo(remedy, s, r);
            case RETRY_NO_BACKUP -> remedy.despite(Drawback.GIVES_UP_SAFEGUARD);
            case WAIVE_EVIDENCE -> remedy.withPartial(true).despite(Drawback.GIVES_UP_SAFEGUARD);
            case ADOPT_RECIPE -> adoptingRecipe(remedy, r);
            case ACCEPT_MIGRATION ->
                remedy.assuming(DiagnosticCode.MANUAL_STEP.name(), "make sure that the migration is complete");
            case CONFIRM ->
                remedy.assuming(
                        DiagnosticCode.MANUAL_STEP.name(), "do the manual steps that 'rota why " + r.id() + "' shows");
            case SKIP -> skip(s, remedy, r, after);
            case PAUSE, RESUME, ABORT, FORCE_ABORT -> remedy;
        };

        Optional<String> joining = s.heldBeforeFailingPeers();
        if (joining.isPresent()) {
            remedy = joiningFailingPeers(s, remedy, joining.get());
        }
        Optional<GateProblem> gate = problemOfNextGate(s, r, after);
        if (gate.isPresent()) {
            remedy = remedy.blockedBy(gate.get().code().name(), RetryAssessment.task(gate.get()));
        }
        Optional<String> refutation = outsideChange(s, r).or(() -> immediateHold(r, after));
        return refutation.isPresent() ? remedy.refutedBy(refutation.get()) : remedy;
    }

    /** A retry, a rollback of the turn and a plan that restores nothing all end with the join, which replaces the node's data. */
    static Remedy joiningFailingPeers(Situation s, Remedy remedy, String node) {
        DataEffect copying =
                new DataEffect("the data of the other nodes", "whatever only " + node + " still has", s.now());
        return remedy.withData(remedy.loses() ? remedy.data() : copying)
                .refutedBy(node
                        + " would get the data of nodes whose smoke tests now fail; check that their data is intact");
    }

    /** Empty for the commands that the engine does not handle. */
    private static Optional<Event> event(ControlCommand command, Instant now) {
        return switch (command) {
            case ADOPT_RECIPE, WAIVE_EVIDENCE -> Optional.empty();
            case CONFIRM -> Optional.of(new Event.Confirmed(List.of(), "", now));
            case ACCEPT_MIGRATION -> Optional.of(new Event.Controlled(Event.Control.RETRY, "", Steps.REASON, now));
            case RETRY_NO_BACKUP -> Optional.of(new Event.Controlled(Event.Control.RETRY, "", "", true, now));
            default -> Optional.of(new Event.Controlled(Event.Control.valueOf(command.name()), "", now));
        };
    }

    private static Remedy continuing(Situation s, Remedy draft, RolloutState r, RolloutState after) {
        boolean reversesPlan = !after.rollbacks().isEmpty();
        boolean goesBack = reversesPlan != r.plan().returnsToOlder();
        boolean stopsAll = reversesPlan ? r.hop().mode() == Mode.FULL_STOP : hasFullStopAhead(r);
        Remedy remedy = draft.withResult(Optional.of(after))
                .withDirection(goesBack ? Direction.ROLLBACK : Direction.CONTINUE)
                .withDowntime(stopsAll ? Downtime.PLANNED : Downtime.NONE);
        return s.silentNodeOf(after)
                .map(node -> remedy.blockedBy(
                        HoldCode.AGENT_SILENT.name(),
                        "start rota-agent on " + node + " or run 'rota-agent check' there"))
                .orElse(remedy);
    }

    private static boolean hasFullStopAhead(RolloutState r) {
        // The copies come last, when the service is up again.
        boolean onlyCopiesLeft = r.plan().batches().stream()
                .skip(r.batch())
                .allMatch(batch -> batch.has(Phase.COPY) || batch.has(Phase.DRILL));
        // The same goes for the last watch and the final gates.
        boolean serviceIsBack = r.facts().outOfService().isEmpty()
                && r.plan().batches().stream()
                        .skip(r.batch())
                        .noneMatch(
                                batch -> batch.has(Phase.DRAIN) || batch.has(Phase.STOP) || batch.has(Phase.INSTALL));
        return !onlyCopiesLeft
                && !serviceIsBack
                && r.plan().hops().stream()
                        .anyMatch(
                                hop -> hop.mode() == Mode.FULL_STOP && r.plan().endOf(hop) > r.batch());
    }

    /** Announces the restores that are still to come, in the plan or in the rollback of a turn. */
    private static Remedy withComingRestores(Situation s, Remedy remedy, RolloutState after) {
        if (after.rollbacks().isEmpty()) {
            // A node that joins a restored one loses its newer writes too.
            boolean replacesData = after.plan().batches().stream()
                    .skip(after.batch())
                    .anyMatch(batch -> batch.has(Phase.RESTORE) || batch.has(Phase.JOIN));
            boolean hasRejoined = after.plan().rejoins()
                    && after.facts().verified().containsAll(after.hop().detached());
            return DataEffect.ofRestores(s, after.plan())
                    .filter(effect -> replacesData && !hasRejoined)
                    .map(remedy::withData)
                    .orElse(remedy);
        }
        List<StepRecord> backups = after.rollbacks().entrySet().stream()
                .filter(rollback ->
                        rollback.getValue().steps().stream().anyMatch(step -> step.phase() == Phase.RESTORE))
                .map(Map.Entry::getKey)
                .filter(node -> !restored(after, node))
                .flatMap(node -> after.backupOf(node).stream())
                .sorted(Comparator.comparing(StepRecord::startedAt))
                .toList();
        if (backups.isEmpty()) {
            return remedy;
        }
        StepRecord oldest = backups.get(0);
        String nodes = NameLists.text(backups.stream().map(StepRecord::node).toList());
        Remedy restoring =
                remedy.withData(DataEffect.restoring(nodes, oldest.startedAt(), after.restores(oldest.node())));
        String hop = after.id() + "." + (after.plan().hops().indexOf(after.hop()) + 1);
        return backups.stream()
                .filter(backup -> deleted(s, hop, backup))
                .findFirst()
                .map(backup -> restoring
                        .blockedBy(
                                RefusalCode.NO_BACKUP.name(),
                                "copy the backup " + hop + " to " + backup.node() + ", which has no intact one")
                        .despite(Drawback.OBSTRUCTED))
                .orElse(restoring);
    }

    private static boolean restored(RolloutState r, String node) {
        return r.historyOf(node).stream()
                .anyMatch(step -> step.phase() == Phase.RESTORE
                        && step.gate().isEmpty()
                        && step.outcome() == StepReport.Outcome.DONE);
    }

    private static boolean deleted(Situation s, String hop, StepRecord backup) {
        return s.seen(backup.node())
                .flatMap(NodeObservation::survey)
                .filter(survey ->
                        survey.lacksBackup(hop, backup.backup().orElseThrow().sha256()))
                .isPresent();
    }

    private static Remedy rollback(Situation s, Remedy draft, RolloutState r, ControlCommand command) {
        Set<String> stuck = WindowCloseRules.stuck(r).keySet();
        Set<String> returning = stuck.stream().filter(r::changed).collect(Collectors.toSet());
        List<String> stayDown = s.nodes()
                .filter(node -> r.nodes().containsKey(node) && !r.passedOver(node))
                .filter(node -> !s.healthy(node) && !returning.contains(node))
                .toList();
        Remedy remedy = draft.withPartial(!stayDown.isEmpty());
        if (r.plan().operation() instanceof Operation.Restart
                && returning.stream().anyMatch(node -> undoesEdit(s, node))) {
            remedy = remedy.withEffect("with the last good configuration, " + remedy.effect());
        }
        if (r.plan().returnsToOlder()) {
            remedy = remedy.despite(Drawback.REVERSES_ROLLBACK);
        }
        // The gates of a node's rollback need the other nodes.
        boolean passesGates = command == ControlCommand.ROLLBACK_ALL || !returning.isEmpty();
        if (passesGates && !stayDown.isEmpty()) {
            remedy = remedy.blockedBy(
                    HoldCode.NODE_UNHEALTHY.name(), "bring " + NameLists.text(stayDown) + " back into service");
        }
        return remedy;
    }

    /** A product that writes to its own files keeps valid ones in a rollback. */
    private static boolean undoesEdit(Situation s, String node) {
        return s.failsWithEdit(node)
                && s.canUndoEdit(node)
                && s.recipe()
                        .configuration()
                        .filter(Configuration::rewritesAnyLine)
                        .isEmpty();
    }

    private Remedy adoptingRecipe(Remedy remedy, RolloutState r) {
        try {
            adoption.check(r);
            return remedy;
        } catch (Refusal no) {
            return remedy.blockedBy(no.code(), "resolve what prevents it (" + no.getMessage() + ")");
        }
    }

    private static Remedy skip(Situation s, Remedy draft, RolloutState r, RolloutState after) {
        Remedy remedy = draft.withPartial(s.nodes().anyMatch(after::leftOut));
        boolean ignoresEvidence = WindowCloseRules.stuck(r).entrySet().stream()
                .anyMatch(stuck -> UNSAFE_TO_SKIP.contains(stuck.getValue().phase())
                        || TurnGates.holds(stuck.getValue())
                        || SmokeEvaluation.acceptable(r, stuck.getKey()));
        return ignoresEvidence ? remedy.despite(Drawback.GIVES_UP_SAFEGUARD) : remedy;
    }

    /** What would fail a gate that the answer opens. */
    private static Optional<GateProblem> problemOfNextGate(Situation s, RolloutState r, RolloutState after) {
        List<GateProblem> problems = new ArrayList<>();
        after.nodes().forEach((node, state) -> {
            if (state instanceof NodeState.Gating gate && !state.equals(r.node(node))) {
                problems.addAll(GateStrategy.of(gate.purpose())
                        .forecast(after, node, gate, s.survey().nodes()));
            }
        });
        return problems.stream().findFirst();
    }

    private static Optional<String> immediateHold(RolloutState r, RolloutState after) {
        if (after.revision() != r.revision()
                && after.status() instanceof RolloutStatus.Held again
                && !again.equals(r.status())) {
            return Optional.of("it would be held again: " + again.sentence());
        }
        return Optional.empty();
    }

    /** A change made without Rota that will hold the rollout again. A restarted node is checked only by the step that needs it stopped. */
    private static Optional<String> outsideChange(Situation s, RolloutState r) {
        return s.survey().nodes().values().stream()
                .filter(seen ->
                        r.nodes().containsKey(seen.node()) && !(r.node(seen.node()) instanceof NodeState.Working))
                .flatMap(seen -> OutsideChanges.of(r, seen).stream())
                .filter(change -> change.code() != HoldCode.NODE_RESTARTED)
                .map(GateProblem::sentence)
                .findFirst();
    }
}
