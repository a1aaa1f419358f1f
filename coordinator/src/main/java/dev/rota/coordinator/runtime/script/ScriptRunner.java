package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.notification.Announcements;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.runtime.release.LatestReleases;
import dev.rota.coordinator.runtime.release.PassedOver;
import dev.rota.coordinator.runtime.release.UnattendedUpgrades.Choice;
import dev.rota.coordinator.script.CheckTarget;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.CommandRun.State;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.ScriptStepResult;
import dev.rota.coordinator.script.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes script runs on the leader from the committed state, so a new leader can resume them. Rollouts and
 * announcements use the step attempt as request id and start at most once; checks may run twice. A command is committed before it starts.
 */
public final class ScriptRunner {

    /** How long planning is retried after a transient failure, such as agents that are still connecting. */
    static final Duration PATIENCE = Duration.ofMinutes(2);
    /** The delay between retries. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Set<String> PASSING =
            Set.of(RefusalCode.NODE_SILENT.name(), CalendarAdmission.STALE_PLAN, RefusalCode.NOT_NOW.name());
    private static final Set<String> NOTHING_TO_DO =
            Set.of(RefusalCode.ALREADY_THERE.name(), RefusalCode.NOTHING_CHANGED.name(), RefusalCode.UP_TO_DATE.name());

    private static final Logger LOG = LoggerFactory.getLogger(ScriptRunner.class);

    // The following fields are confined to the event loop.
    /** The runs with an operation in flight. */
    private final Set<String> busy = new HashSet<>();
    /** The pending retries, by run. */
    private final Map<String, Rest> resting = new HashMap<>();

    /**
     * A pending retry.
     *
     * @param revision the run's revision; the retry does not apply to another one
     * @param first the time of the first failure
     */
    private record Rest(long revision, Instant first, Instant until) {}

    private final StateReader state;
    private final Proposer proposer;
    private final Executor loop;
    private final RolloutCommands rollouts;
    private final StepPlanner plans;
    private final ScriptChecks questions;
    private final CommandSteps commands;
    private final ApprovalPolicy approvals;
    private final WorkQueue queue;
    private final Announcements announcements;
    private final Clock clock;
    private final ClockSkewMonitor clocks;

    public ScriptRunner(
            StateReader state,
            Proposer proposer,
            Executor loop,
            RolloutCommands rollouts,
            StepPlanner plans,
            ScriptChecks questions,
            CommandSteps commands,
            ApprovalPolicy approvals,
            Announcements announcements,
            Clock clock,
            ClockSkewMonitor clocks) {
        this.state = state;
        this.proposer = proposer;
        this.loop = loop;
        this.rollouts = rollouts;
        this.plans = plans;

        this.questions = questions;
        this.commands = commands;
        this.approvals = approvals;
        this.queue = new WorkQueue(plans.upgrades().config());
        this.announcements = announcements;
        this.clock = clock;
        this.clocks = clocks;
    }

    /** A rollout or run has changed. Thread-safe. */
    public void changed() {
        if (!state.get().runs().active().isEmpty()) {
            loop.execute(this::look);
        }
    }

    /** Advances the runs, except where a pending entry, such as a hold or an abort, may forbid their next step. */
    public void look() {
        Optional<CoordinatorState> tip = proposer.tip();
        if (tip.isEmpty() || !tip.get().calendar().equals(state.get().calendar())) {
            return;
        }
        List<Run> active = state.get().runs().active();
        for (Run run : active) {
            boolean settled = tip.get().runs().find(run.id()).equals(Optional.of(run));
            if (settled && !busy.contains(run.id())) {
                advance(tip.get(), run);
            }
        }
        Set<String> ids = active.stream().map(Run::id).collect(Collectors.toSet());
        resting.keySet().retainAll(ids);
        commands.retain(ids);
    }

    private void advance(CoordinatorState tip, Run run) {
        Optional<CommandRun> executing = run.commands().executing();
        Rest rest = resting.get(run.id());
        if (executing.isPresent()) {
            commands.follow(run, executing.get()).ifPresent(event -> happened(run, event));
            return;
        } else if (rest != null && rest.revision() == run.revision() && now().isBefore(rest.until())) {
            return;
        }
        boolean idle = queue.idle(tip, run, now());
        Optional<CommandRun> undo = run.commands().nextUndo().filter(any -> idle);
        if (undo.isPresent()) {
            restart(run, undo.get(), State.UNDOING);
        } else if (!heldWithAll(run)) {
            interruption(tip, run, idle).ifPresentOrElse(event -> happened(run, event), () -> proceed(tip, run, idle));
        }
    }

    /** What keeps the run from beginning its current step. */
    private Optional<RunEvent> interruption(CoordinatorState tip, Run run, boolean idle) {
        if (!run.begins() || run.cleansUp() || begun(run).isPresent()) {
            return Optional.empty();
        }
        Optional<String> revoked = revoked(run);
        if (revoked.isPresent()) {
            return Optional.of(new RunEvent.Halted(DiagnosticCode.SCRIPT_BLOCKED.name(), revoked.get(), now()));
        } else if (idle || run.work().isEmpty()) {
            return Optional.empty();
        } else if (mustWait(tip, run)) {
            return Optional.of(new RunEvent.Closed(now()));
        }
        return run.failedRedo()
                .map(failed -> new RunEvent.Halted(
                        (failed.broke() ? DiagnosticCode.COMMAND_FAILED : DiagnosticCode.UNDO_FAILED).name(),
                        run.obstacle(failed),
                        now()));
    }

    private Optional<String> revoked(Run run) {
        return approvals.revokedSince(run.by(), run.authorizedAt()).or(() -> approvals.endedAtProvider(run.by()));
    }

    /** An operation waits for the calendar in its rollout, which prepares meanwhile. */
    private boolean mustWait(CoordinatorState tip, Run run) {
        Script.Step step = run.step().orElseThrow();
        return (step.command().isPresent() && !calendarAdmits(tip, run))
                || (step.cluster().isPresent() && queue.busy(tip, run, now()).isPresent());
    }

    private void proceed(CoordinatorState tip, Run run, boolean idle) {
        Optional<CommandRun> redo =
                run.nextRedo().filter(any -> !idle && run.failedRedo().isEmpty() && RunActivity.needsEffects(tip, run));
        if (redo.isPresent()) {
            restart(run, redo.get(), State.RUNNING);
        } else if (run.work().isPresent()) {
            work(run, run.work().get());
        } else if (run.status() instanceof RunStatus.Waiting && !idle && calendarAdmits(tip, run)) {
            happened(run, new RunEvent.Opened(now()));
        }
    }

    private void restart(Run run, CommandRun command, State state) {
        try {
            happened(run, commands.restart(run, command, state));
        } catch (Refusal no) {
            if (mayPass(run, no)) {
                rest(run);
            } else {
                happened(run, commands.unstarted(command, state, no));
            }
        }
    }

    private void command(Run run, Task.Command task) {
        try {
            Optional<String> host = commands.nextHost(run, task);
            if (host.isEmpty()) {
                happened(run, done());
            } else if (run.status() instanceof RunStatus.Aborting a) {
                happened(run, aborted(a));
            } else {
                happened(run, commands.start(run, task, host.get()));
            }
        } catch (Refusal no) {
            refused(run, no);
        }
    }

    private RunEvent aborted(RunStatus.Aborting abort) {
        return ended(ScriptStepResult.Outcome.FAILED, DiagnosticCode.ABORTED.name(), "aborted by " + abort.by());
    }

    /** Whether the global pause keeps the run from starting a step. A step in progress is paused separately, or finishes. */
    private boolean heldWithAll(Run run) {
        return state.get().calendar().globalPause().isPresent() && run.begins();
    }

    private boolean calendarAdmits(CoordinatorState tip, Run run) {
        boolean clockTrusted =
                run.script().window().isEmpty() || clocks.problem().isEmpty();
        return clockTrusted
                && RunAdmission.admission(tip.calendar(), run.script(), now()).open(now());
    }

    private void work(Run run, RunStatus.Working w) {
        Script.Step step = run.step().orElseThrow();
        if (w.asking()) {
            ask(
                    run,
                    step.onlyIf().orElseThrow(),
                    () -> new RunEvent.ConditionHeld(now()),
                    said -> ended(ScriptStepResult.Outcome.SKIPPED, DiagnosticCode.CONDITION.name(), said));
        } else if (step.task() instanceof Task.Operation o) {
            operate(run, w, o);
        } else if (step.task() instanceof Task.Command c) {
            command(run, c);
        } else if (step.task() instanceof Task.Check c) {
            ask(
                    run,
                    c.question(),
                    this::done,
                    said -> ended(ScriptStepResult.Outcome.FAILED, DiagnosticCode.CHECK_FAILED.name(), said));
        } else if (step.task() instanceof Task.Announcement a) {
            announce(run, a.text());
        } else if (step.task() instanceof Task.Pause p
                && !now().isBefore(w.since().plus(p.time()))) {
            happened(run, done());
        }
    }

    private void announce(Run run, String text) {
        Set<String> clusters = run.script().clusters();
        String about = clusters.size() == 1 ? clusters.iterator().next() : "";
        busy.add(run.id());
        var unused = announcements
                .announce(id(run), about, text)
                .whenComplete((done, failure) -> loop.execute(() -> {
                    busy.remove(run.id());
                    if (failure == null) {
                        happened(run, done());
                    } else {
                        LOG.warn("run {}: cannot announce '{}': {}", run.id(), text, Futures.reason(failure));
                        rest(run);
                    }
                }));
    }

    /** Supplies the event for a check that has passed. */
    private interface Good {
        RunEvent event();
    }

    private void ask(Run run, CheckTarget q, Good good, Function<String, RunEvent> bad) {
        busy.add(run.id());
        questions.ask(q, (CheckResult a) -> {
            busy.remove(run.id());
            boolean last = run.work()
                    .filter(w -> !now().isBefore(w.since().plus(q.within())))
                    .isPresent();
            if (a.ok()) {
                happened(run, good.event());
            } else if (last) {
                happened(run, bad.apply(a.said()));
            } else {
                rest(run);
            }
        });
    }

    private void operate(Run run, RunStatus.Working w, Task.Operation what) {
        if (!w.rollout().isEmpty()) {
            follow(run, w.rollout());
            return;
        }
        Optional<String> begun = begun(run);
        if (begun.isPresent()) {
            happened(run, new RunEvent.RolloutBegun(begun.get(), now()));
        } else if (run.status() instanceof RunStatus.Aborting a) {
            happened(run, aborted(a));
        } else {
            var unused = plans.plan(resumed(run, what), false, LatestReleases.Lookup.RECENT, run.by())
                    .thenCompose(choice -> carryOut(run, what, choice))
                    .whenComplete((passedOver, failure) -> loop.execute(() -> {
                        busy.remove(run.id());
                        if (begun(run).isPresent()) {
                            look();
                        } else if (failure != null) {
                            refused(run, failure);
                        } else {
                            passedOver.ifPresent(why ->
                                    happened(run, ended(ScriptStepResult.Outcome.SKIPPED, why.code(), why.sentence())));
                        }
                    }));
            busy.add(run.id());
        }
    }

    /** Reports what is passed over, and applies the plan if there is one. Without one, returns why. */
    private CompletableFuture<Optional<PassedOver>> carryOut(Run run, Task.Operation what, Choice choice) {
        CompletableFuture<?> reported = choice.beyond()
                .flatMap(why -> ScriptNotices.passedOver(state.get(), run.script(), what.cluster(), why, now()))
                .<CompletableFuture<?>>map(notice -> proposer.submit(() -> proposer.propose(notice)))
                .orElseGet(() -> CompletableFuture.completedFuture(true));
        return reported.thenCompose(done -> choice.plan()
                .map(plan -> unlessChanged(
                                run,
                                () -> plans.upgrades()
                                        .latest()
                                        .discardIfStale(plan, rollouts.apply(id(run), plan.id(), run.by())))
                        .thenApply(rollout -> Optional.<PassedOver>empty()))
                .orElseGet(() -> CompletableFuture.completedFuture(choice.beyond())));
    }

    /** A resumed upgrade keeps its release. After a failure, {@code latest} would pass over it, and the step would seem to succeed. */
    private Task.Operation resumed(Run run, Task.Operation what) {
        return run.earlierAttempts()
                .filter(any -> what.toLatest())
                .flatMap(attempt -> Stream.ofNullable(state.get().requests().get(attempt)))
                .flatMap(rollout -> state.get().rollout(rollout).stream())
                .filter(rollout -> !RunActivity.replaced(rollout))
                .map(RolloutState::plan)
                .filter(plan -> plan.cluster().equals(what.cluster())
                        && plan.operation().kind() == OperationKind.UPGRADE)
                .findFirst()
                .map(plan -> what.to(plan.to()))
                .orElse(what);
    }

    /** The rollout that this attempt of the step has started. */
    private Optional<String> begun(Run run) {
        return run.attempt().map(state.get().requests()::get);
    }

    private static String id(Run run) {
        return run.attempt().orElseThrow();
    }

    /** An operator may have ended the run while the plan was made. */
    private CompletableFuture<RolloutState> unlessChanged(Run run, Apply apply) {
        boolean same = state.get()
                .runs()
                .find(run.id())
                .filter(r -> r.revision() == run.revision())
                .isPresent();
        return same
                ? apply.apply()
                : CompletableFuture.failedFuture(
                        new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_NOW, "run " + run.id() + " has changed"));
    }

    private interface Apply {
        CompletableFuture<RolloutState> apply();
    }

    private void refused(Run run, Throwable failure) {
        Throwable cause = Futures.cause(failure);
        if (!(cause instanceof Refusal no)) {
            LOG.error("run {}: planning failed unexpectedly", run.id(), cause);
            happened(
                    run,
                    ended(
                            ScriptStepResult.Outcome.FAILED,
                            DiagnosticCode.INTERNAL.name(),
                            "internal error in the coordinator: " + cause + "; see its log"));
            return;
        }
        String sentence = String.valueOf(no.getMessage());
        if (nothingToDo(no)) {
            happened(run, ended(ScriptStepResult.Outcome.DONE, "", "nothing to do: " + sentence));
            return;
        }
        if (mayPass(run, no)) {
            LOG.info("run {}: retrying step {}: {}", run.id(), run.number(), sentence);
            rest(run);
        } else {
            happened(run, ended(ScriptStepResult.Outcome.FAILED, no.code(), sentence));
        }
    }

    /** Whether the refusal may be transient, and has not lasted too long. A busy cluster is never a failure. */
    private boolean mayPass(Run run, Refusal no) {
        boolean passes = no.kind() == Refusal.Kind.UNAVAILABLE || PASSING.contains(no.code());
        Rest rest = resting.get(run.id());
        boolean patient = rest == null
                || rest.revision() != run.revision()
                || now().isBefore(rest.first().plus(PATIENCE));
        return RefusalCode.CLUSTER_BUSY.matches(no.code()) || (passes && patient);
    }

    /** Whether the refusal means that the step's desired state is already reached. */
    static boolean nothingToDo(Refusal no) {
        return NOTHING_TO_DO.contains(no.code());
    }

    private void follow(Run run, String id) {
        Optional<RolloutState> rollout = state.get().rollout(id);
        if (rollout.isEmpty()) {
            happened(
                    run,
                    ended(
                            ScriptStepResult.Outcome.FAILED,
                            DiagnosticCode.ROLLOUT_FAILED.name(),
                            "rollout " + id + " is no longer in the history"));
        } else if (rollout.get().status() instanceof RolloutStatus.Succeeded) {
            happened(
                    run,
                    ended(
                            ScriptStepResult.Outcome.DONE,
                            "",
                            beyond(run, rollout.get().plan())));
        } else if (RunActivity.replaced(rollout.get())
                && run.status() instanceof RunStatus.Working
                && revoked(run).isEmpty()) {
            happened(run, new RunEvent.Closed(now()));
        } else if (rollout.get().status().ended()) {
            happened(
                    run,
                    ended(ScriptStepResult.Outcome.FAILED, DiagnosticCode.ROLLOUT_FAILED.name(), badly(rollout.get())));
        } else if (run.status() instanceof RunStatus.Aborting a) {
            abort(run, a, rollout.get());
        } else if (revoked(run).isEmpty()) {
            RunActivity.unattendedAnswer(state.get(), run, rollout.get(), now())
                    .ifPresent(answer -> control(run, rollout.get(), answer, RolloutStatus.Aborted.BY_SCHEDULER));
        }
    }

    /** Names the releases that an upgrade to the latest has left out. */
    private String beyond(Run run, Plan plan) {
        boolean toLatest = run.step()
                .flatMap(Script.Step::operation)
                .filter(Task.Operation::toLatest)
                .isPresent();
        List<Version> newer = toLatest ? plans.upgrades().latest().after(plan.cluster(), plan.to()) : List.of();
        return newer.isEmpty()
                ? ""
                : "installed " + plan.to() + "; 'rota upgrade " + plan.cluster() + " --to "
                        + newer.get(newer.size() - 1) + "' installs the newest release";
    }

    private static String badly(RolloutState r) {
        if (r.status() instanceof RolloutStatus.RolledBack back && !RolloutDescriptions.isBackup(r)) {
            return "rollout " + r.id() + " was rolled back by " + back.by();
        }
        return "rollout " + r.id()
                + (r.status() instanceof RolloutStatus.Aborted a ? " was aborted by " + a.by() : " failed");
    }

    /** A held rollout stays held for an operator. The pause keeps the answer from starting another turn before the abort is sent. */
    private void abort(Run run, RunStatus.Aborting a, RolloutState r) {
        boolean held = r.status() instanceof RolloutStatus.Held;
        boolean decided = r.status() instanceof RolloutStatus.Held h
                ? h.asked().isPresent()
                : r.status() instanceof RolloutStatus.Stopping s && s.abort();
        if (!decided) {
            control(run, r, held ? Event.Control.PAUSE : Event.Control.ABORT, a.by());
        }
    }

    private void control(Run run, RolloutState r, Event.Control control, String by) {
        // No request id: the state says whether it is done.
        var unused = rollouts.control("", r.id(), control, by)
                .whenComplete((done, failure) -> loop.execute(() -> {
                    busy.remove(run.id());
                    if (failure != null) {
                        LOG.warn("run {}: cannot control rollout {}: {}", run.id(), r.id(), Futures.reason(failure));
                        rest(run);
                    }
                }));
        busy.add(run.id());
    }

    private void rest(Run run) {
        Rest before = resting.get(run.id());
        Instant first = before != null && before.revision() == run.revision() ? before.first() : now();
        resting.put(run.id(), new Rest(run.revision(), first, now().plus(PAUSE)));
    }

    private RunEvent done() {
        return ended(ScriptStepResult.Outcome.DONE, "", "");
    }

    private RunEvent ended(ScriptStepResult.Outcome outcome, String code, String said) {
        return new RunEvent.TaskEnded(outcome, code, said, now());
    }

    /** Proposes a run event. If the commit fails, the next evaluation derives the event again. */
    private void happened(Run run, RunEvent event) {
        Entry entry = new Entry.RunChanged("", run.id(), run.revision(), event);
        busy.add(run.id());
        proposer.after(
                proposer.runNow(() -> proposer.propose(entry)),
                () -> {
                    busy.remove(run.id());
                    log(run, event);
                    changed();
                },
                failure -> {
                    busy.remove(run.id());
                    LOG.warn(
                            "run {}: cannot commit the result of step {}: {}",
                            run.id(),
                            run.number(),
                            Futures.reason(failure));
                });
    }

    private static void log(Run run, RunEvent event) {
        if (event instanceof RunEvent.TaskEnded e) {
            LOG.info(
                    "run {}: step {} of {} is {}{}",
                    run.id(),
                    run.number(),
                    run.script().allSteps().size(),
                    e.outcome().label(),
                    e.said().isEmpty() ? "" : ": " + e.said());
        }
    }

    private Instant now() {
        return clock.now();
    }
}
