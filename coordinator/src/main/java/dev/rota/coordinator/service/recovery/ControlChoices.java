package dev.rota.coordinator.service.recovery;

import dev.rota.contract.Phase;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.explain.FailedRollback;
import dev.rota.coordinator.explain.HoldAnswers;
import dev.rota.coordinator.explain.HoldRemedy;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.rollout.engine.FailedMigrations;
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
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.RecipeAdoption;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.runtime.remedy.Steps;
import dev.rota.coordinator.service.view.LiveRolloutViews;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Checks the answers to an active rollout with the engine and the survey. */
public record ControlChoices(LiveRolloutViews views, RolloutCommands commands, RecipeAdoption adoption) {
    private static final Set<ControlCommand> ENDING =
            EnumSet.of(ControlCommand.PAUSE, ControlCommand.ABORT, ControlCommand.FORCE_ABORT);

    private static final Set<Phase> UNSAFE_TO_IGNORE = EnumSet.of(Phase.VERIFY, Phase.FINALIZE, Phase.CONTRACT);

    List<Choice> of(Situation s, RolloutState r) {
        if (r.status().waitsSince().isEmpty() || r.status() instanceof RolloutStatus.WaitingForCalendar) {
            return unattended(s, r);
        }
        List<Choice> all = new ArrayList<>();
        for (WaitExplanation.Answer answer : views.why(r).answers()) {
            ControlCommand.of(answer.name())
                    .filter(command -> !ENDING.contains(command))
                    .ifPresent(command -> preview(s, r, command)
                            .ifPresent(after -> all.add(choice(
                                    s,
                                    r,
                                    command,
                                    answer.effect().replace(HoldAnswers.loss(r, WindowCloseRules.stuck(r)), ""),
                                    after))));
        }
        return all;
    }

    /** A rollout that continues by itself, if nothing stops it. */
    private List<Choice> unattended(Situation s, RolloutState r) {
        Choice follow = continuing(
                        s,
                        r,
                        "follow",
                        "let " + r.id() + (r.status().asked().isPresent() ? " reach its next safe point" : " continue"),
                        r)
                .step(Steps.follow(r.id()))
                .partial(r.status().asked().isPresent());
        if (r.status() instanceof RolloutStatus.WaitingForCalendar wait) {
            follow.blockedBy(wait.code(), "resolve or await what stops it (" + wait.sentence() + ")").lastResort =
                    wait.code().equals(CalendarAdmission.STALE_PLAN);
        } else if (follow.blocked()) {
            Choice force = new Choice(
                            ControlCommand.FORCE_ABORT.label(),
                            Choice.REPAIR,
                            "end " + r.id() + " at once; nothing is undone")
                    .assuming(HoldCode.AGENT_SILENT.name(), "make sure that the host is switched off")
                    .step(Steps.control(ControlCommand.FORCE_ABORT, r.id()))
                    .partial(true);
            force.remedy.setNeedsAdmin(true).setNeedsReason(true);
            force.lastResort = true;
            return List.of(follow, force);
        }
        return List.of(follow);
    }

    private Optional<RolloutState> preview(Situation s, RolloutState r, ControlCommand command) {
        try {

            Optional<Event> event = switch (command) {
                case ADOPT_RECIPE, WAIVE_EVIDENCE -> Optional.empty();
                case CONFIRM -> Optional.of(new Event.Confirmed(List.of(), "", s.now()));
                case ACCEPT_MIGRATION ->
                    Optional.of(new Event.Controlled(Event.Control.RETRY, "", Steps.REASON, s.now()));
                case RETRY_NO_BACKUP -> Optional.of(new Event.Controlled(Event.Control.RETRY, "", "", true, s.now()));
                default -> Optional.of(new Event.Controlled(Event.Control.valueOf(command.name()), "", s.now()));
            };
            return Optional.of(
                    event.isPresent()
                            ? commands.preview(r, event.get(), s.survey().nodes())
                            : r);
        } catch (Refusal refused) {
            return Optional.empty();
        }
    }

    private Choice choice(Situation s, RolloutState r, ControlCommand command, String effect, RolloutState after) {
        Choice c = continuing(s, r, command.label(), effect, after).step(Steps.control(command, r.id()));
        c.remedy.setNeedsReason(command.needsReason()).setNeedsAdmin(command == ControlCommand.ADOPT_RECIPE);
        restores(s, c, after);
        boolean turnsBack = after.rollbacks().size() > r.rollbacks().size();
        switch (command) {
            case RETRY -> retry(s, r, c);
            case ROLLBACK, ROLLBACK_ALL -> {
                if (turnsBack) {
                    rollback(s, r, c, command);
                } else {
                    retry(s, r, c);
                    c.remedy.setEffect(effect);
                }
            }
            case RETRY_NO_BACKUP -> c.lastResort = true;
            case ADOPT_RECIPE -> {
                try {
                    adoption.check(r);
                } catch (Refusal no) {
                    c.blockedBy(no.code(), "resolve what prevents it (" + no.getMessage() + ")");
                }
            }
            case ACCEPT_MIGRATION ->
                c.assuming(DiagnosticCode.MANUAL_STEP.name(), "make sure that the migration is complete")
                        .remedy
                        .setEffect("continue after " + migration(r) + "; Rota does not check it");
            case CONFIRM ->
                c.assuming(
                        DiagnosticCode.MANUAL_STEP.name(), "do the manual steps that 'rota why " + r.id() + "' shows");
            case WAIVE_EVIDENCE -> c.partial(true).lastResort = true;
            case SKIP ->
                c.partial(s.nodes().anyMatch(after::leftOut)).lastResort |=
                        WindowCloseRules.stuck(r).entrySet().stream()
                                .anyMatch(e ->
                                        UNSAFE_TO_IGNORE.contains(e.getValue().phase())
                                                || TurnGates.holds(e.getValue())
                                                || SmokeEvaluation.acceptable(r, e.getKey()));
            default -> {}
        }
        after.nodes().forEach((node, now) -> {
            if (now instanceof NodeState.Gating g && !now.equals(r.node(node))) {
                GateStrategy.of(g.purpose())
                        .forecast(after, node, g, s.survey().nodes())
                        .forEach(problem -> c.blockedBy(problem.code().name(), task(problem)));
            }
        });
        if (after.revision() != r.revision()
                && after.status() instanceof RolloutStatus.Held again
                && !again.equals(r.status())) {
            c.refuted("it would be held again: " + again.sentence());
        }
        s.survey().nodes().values().stream()
                .filter(o -> r.nodes().containsKey(o.node()) && !(r.node(o.node()) instanceof NodeState.Working))
                .flatMap(o -> OutsideChanges.of(r, o).stream())
                .filter(problem -> problem.code() != HoldCode.NODE_RESTARTED)
                .findFirst()
                .ifPresent(change -> c.refuted(change.sentence()));
        return c;
    }

    private static String task(GateProblem problem) {
        return problem.code() == HoldCode.NODE_UNHEALTHY && !problem.node().isEmpty()
                ? "bring " + problem.node() + " back into service"
                : "fix what fails its gate (" + problem.sentence() + ")";
    }

    private static String migration(RolloutState r) {
        String names = FailedMigrations.names(FailedMigrations.acceptable(r));
        return names.isEmpty() ? "it" : names;
    }

    private static Choice continuing(Situation s, RolloutState r, String name, String effect, RolloutState after) {
        boolean back = after.rollbacks().isEmpty() == r.plan().returnsToOlder();
        Choice c = new Choice(name, back ? Choice.ROLLBACK : Choice.CONTINUE, effect);
        c.result = Optional.of(after);
        boolean stops = after.rollbacks().isEmpty()
                ? r.plan().hops().stream()
                        .anyMatch(
                                hop -> hop.mode() == Mode.FULL_STOP && r.plan().endOf(hop) > r.batch())
                : r.hop().mode() == Mode.FULL_STOP;
        c.remedy.setDowntime(stops ? "planned" : "none");
        s.nodes()
                .filter(node -> s.seen(node).isEmpty()
                        && after.nodes().containsKey(node)
                        && !after.passedOver(node)
                        && !after.status().ended())
                .findFirst()
                .ifPresent(node -> c.blockedBy(
                        HoldCode.AGENT_SILENT.name(),
                        "start rota-agent on " + node + " or run 'rota-agent check' there"));
        return c;
    }

    /** Announces the restores that are still to come. */
    private static void restores(Situation s, Choice c, RolloutState after) {
        Predicate<String> restored = node -> after.historyOf(node).stream()
                .anyMatch(step -> step.phase() == Phase.RESTORE
                        && step.gate().isEmpty()
                        && step.outcome() == StepReport.Outcome.DONE);
        if (after.rollbacks().isEmpty()
                && after.plan().batches().stream()
                        .skip(after.batch())
                        .anyMatch(b -> b.has(Phase.RESTORE) || b.has(Phase.JOIN))) {
            c.restores(s, after.plan());
        }
        List<StepRecord> backups = after.rollbacks().entrySet().stream()
                .filter(e -> !restored.test(e.getKey())
                        && e.getValue().steps().stream().anyMatch(step -> step.phase() == Phase.RESTORE))
                .flatMap(e -> after.backupOf(e.getKey()).stream())
                .sorted(Comparator.comparing(StepRecord::startedAt))
                .toList();
        if (!backups.isEmpty()) {
            c.restores(
                    NameLists.text(backups.stream().map(StepRecord::node).toList()),
                    backups.get(0).startedAt(),
                    after.restores(backups.get(0).node()));
        }
        for (StepRecord backup : backups) {
            String hop = after.id() + "." + (after.plan().hops().indexOf(after.hop()) + 1);
            if (s.seen(backup.node())
                    .flatMap(NodeObservation::survey)
                    .filter(survey -> survey.lacksBackup(
                            hop, backup.backup().orElseThrow().sha256()))
                    .isPresent()) {
                c.blockedBy(
                                RefusalCode.NO_BACKUP.name(),
                                "copy the backup " + hop + " to " + backup.node() + ", which no longer has it")
                        .lastResort = true;
            }
        }
    }

    private static void retry(Situation s, RolloutState r, Choice c) {
        if (!(r.status() instanceof RolloutStatus.Held h)) {
            return;
        }
        HoldRemedy text = HoldRemedy.of(r, h);
        c.remedy.setEffect(text.then());
        c.failures = PastFailure.of(r)
                .filter(f -> f.step().node().equals(h.node()) && f.step().phase() == h.phase())
                .mapToInt(PastFailure::count)
                .min()
                .orElse(0);
        Optional<GateProblem> failing = WindowCloseRules.stuck(r).entrySet().stream()
                .flatMap(e -> e.getValue().gate().stream().flatMap(purpose -> {
                    var gate = e.getValue()
                            .retry()
                            .gate(e.getValue().phase(), purpose, e.getValue().attempt(), s.now());
                    return GateStrategy.of(purpose)
                            .forecast(r, e.getKey(), gate, s.survey().nodes())
                            .stream();
                }))
                .findFirst();
        if (failing.isPresent()) {
            c.blockedBy(failing.get().code().name(), h.is(failing.get().code()) ? text.first() : task(failing.get()));
        } else if (h.is(HoldCode.NODE_UNHEALTHY)
                && !h.faulty().stream().filter(r.nodes()::containsKey).allMatch(s::healthy)) {
            c.blockedBy(h.code(), text.first());
        } else if (!h.is(HoldCode.AGENT_SILENT) || c.failures > 1) {
            c.assuming(h.code(), text.first());
        }
        s.hazards()
                .failures(r.plan(), r.hop())
                .filter(f -> f.rollout().equals(r.id())
                        && !f.nodes().keySet().stream().allMatch(s::works))
                .filter(f -> f.kind() != HopFailure.Kind.MIXED || r.rollbacks().isEmpty())
                .filter(f -> f.kind() != HopFailure.Kind.DATA || f.waivedFor().isEmpty())
                .map(HopFailure::sentence)
                .findFirst()
                .or(() -> FailedRollback.advice(r, h.node()).filter(why -> c.failures > 1))
                .ifPresent(c::refuted);
        c.lastResort |= OutsideChanges.outdatedPlan(r);
    }

    /** The gates of a node's rollback need the other nodes. In a planned rollback, it would return the node to the new release. */
    private static void rollback(Situation s, RolloutState r, Choice c, ControlCommand command) {
        Set<String> stuck = WindowCloseRules.stuck(r).keySet();
        List<String> down = s.nodes()
                .filter(node -> r.nodes().containsKey(node)
                        && !s.healthy(node)
                        && !r.passedOver(node)
                        && !(stuck.contains(node) && r.changed(node)))
                .toList();
        c.partial(!down.isEmpty()).lastResort |= r.plan().returnsToOlder();
        if (!down.isEmpty()
                && (command == ControlCommand.ROLLBACK_ALL || stuck.stream().anyMatch(r::changed))) {
            c.blockedBy(HoldCode.NODE_UNHEALTHY.name(), "bring " + NameLists.text(down) + " back into service");
        }
    }
}
