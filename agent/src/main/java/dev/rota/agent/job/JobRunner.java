package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.FactParser;
import dev.rota.agent.action.api.AbortMark;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.Stall;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.ConditionEvaluator;
import dev.rota.agent.action.observe.ProductLog;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.step.JobEvent;
import dev.rota.agent.step.JobMachine;
import dev.rota.agent.step.JobState;
import dev.rota.agent.step.JobTransition;
import dev.rota.agent.step.Outcome;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.text.Text;
import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Runs or resumes one step. Persists each state before causing the side effect it leads to. */
final class JobRunner {
    /** The minimum time for evaluating {@code until}, which is checked once even after its deadline. */
    private static final Duration SHORTEST_LOOK = Duration.ofSeconds(2);

    private static final Duration REPORT_EVERY = Duration.ofSeconds(2);

    /** Characters kept of a failed condition's output, so that a large response does not displace the step's own. */
    private static final int CONDITION_TAIL = 4096;

    private final JobDirectory directory;
    private final PhaseSpec phase;
    private final StepContext context;
    private final ConditionEvaluator conditions;
    private final ActionDispatcher actions;
    private final Duration timeout;
    private final JobReporter reporter;
    private final boolean takesFacts;
    private final JobMachine machine;
    private boolean resuming;

    /** The output of the work that ended last; empty after an agent restart. */
    private String workOutput = "";

    /** The tail of the product's log before that work started; empty after an agent restart. */
    private String earlierLog = "";

    /** Whether an agent that resumed from the persisted state would repeat no completed work. */
    private boolean upToDate = true;

    JobRunner(
            JobDirectory directory,
            PhaseSpec phase,
            StepContext context,
            ActionDispatcher actions,
            Duration timeout,
            JobReporter reporter,
            boolean takesFacts) {
        this.directory = directory;
        this.phase = phase;
        this.context = context;
        this.conditions = new ConditionEvaluator(context);
        this.actions = actions;
        this.timeout = timeout;
        this.reporter = reporter;
        this.takesFacts = takesFacts;
        this.machine = new JobMachine(phase.actions().size());
    }

    /**
     * Runs the step to its end.
     *
     * @throws IOException if the state cannot be persisted; the work that follows that state has not started
     * @throws InterruptedException if the agent is shutting down; the step resumes after the restart
     */
    JobState.Finished run() throws IOException, InterruptedException {
        Optional<JobState> saved = directory.progress();
        resuming = saved.isPresent();
        JobState onDisk = saved.orElse(null);
        JobState state = saved.isPresent() ? saved.get() : machine.begin(now());
        while (!(state instanceof JobState.Finished)) {
            if (needsRecord(state) && !state.equals(onDisk)) {
                directory.save(state);
                onDisk = state;
                upToDate = true;
            }
            JobEvent event = event(state);
            reporter.flush();
            upToDate &= !(state instanceof JobState.Working s && event instanceof JobEvent.WorkEnded)
                    || actions.leavesTraces(action(s.index()).work());
            state = moved(state, event);
        }
        JobState.Finished end = (JobState.Finished) state;
        return end.verdict().outcome() == Outcome.DONE
                ? new JobState.Finished(Verdict.done(reporter.output()), end.ledger())
                : end;
    }

    /**
     * Whether a restarted agent needs this state on disk. Waits and empty {@code unless} checks are safe to repeat, and work that cannot be
     * resumed is repeated anyway. Completed work must not be repeated, because its input may be gone once the next action has begun.
     */
    private boolean needsRecord(JobState state) {
        if (state instanceof JobState.Asking s) {
            return !action(s.index()).unless().isEmpty();
        }
        if (state instanceof JobState.Working s) {
            return !upToDate || actions.leavesTraces(action(s.index()).work());
        }
        return !(state instanceof JobState.Proving s)
                || (!action(s.index()).until().isEmpty() && !(action(s.index()).work() instanceof Work.Wait));
    }

    private JobState moved(JobState state, JobEvent event) {
        JobTransition move = machine.next(state, event);
        if (move instanceof JobTransition.To to) {
            return to.state();
        }
        throw new IllegalStateException(((JobTransition.Rejected) move).reason());
    }

    private JobEvent event(JobState state) throws InterruptedException {
        try {
            if (state instanceof JobState.Asking s) {
                return ask(s);
            }
            return state instanceof JobState.Working s ? work(s) : prove((JobState.Proving) state);
        } catch (IllegalArgumentException e) {
            return failed(state, StepCode.MISSING_VALUE, String.valueOf(e.getMessage()), "");
        }
    }

    private JobEvent ask(JobState.Asking s) throws InterruptedException {
        ActionSpec action = action(s.index());
        if (!context.values().applies(action)) {
            resuming = false;
            return new JobEvent.AlreadyDone(0);
        }
        reporter.begin(s.index(), phase.actions().size(), title(s.index()));
        Deadline deadline = stepDeadline(s);
        if (deadline.passed()) {
            String message = "the step timed out after " + Text.duration(timeout) + ", before this action started";
            return failed(s, StepCode.TIMED_OUT, message, "");
        }
        Duration before = conditions.answering();
        boolean done = !action.unless().isEmpty()
                && conditions.missing(action.unless(), deadline).isEmpty();
        resuming = false;
        long askedMs = conditions.answering().minus(before).toMillis();
        return done ? new JobEvent.AlreadyDone(askedMs) : new JobEvent.Begin(now(), ProcessTable.bootId(), askedMs);
    }

    private JobEvent work(JobState.Working s) throws InterruptedException {
        ActionSpec action = action(s.index());
        reporter.begin(s.index(), phase.actions().size(), title(s.index()));
        Work work = context.values().work(action.work());
        ActionTask task = new ActionTask(
                context,
                directory.action(s.index(), s.round()),
                deadline(s, s.since(), action),
                reporter::output,
                new Progress(context.clock(), reporter::transfer));
        boolean resumed = resuming;
        try {
            if (resuming && !actions.canResume(work, task, s.bootId().equals(ProcessTable.bootId()))) {
                return new JobEvent.Lost();
            }
            earlierLog = resuming ? "" : actions.evidence(work);
            resuming = false;
            ActionResult done = actions.perform(work, task);
            workOutput = done.output();
            reporter.keep(workOutput);
            return new JobEvent.WorkEnded(
                    done.endedAt(), done.spentMs(), takesFacts ? FactParser.of(done) : FactParser.notices(done));
        } catch (ActionFailure e) {
            String log = actions.evidence(work);
            // After an agent restart, the part of the log that this work has added is unknown.
            String cause = resumed
                    ? ""
                    : FailureLine.error(addedSince(earlierLog, log))
                            .filter(line -> !e.message().contains(line))
                            .map(line -> "; last error in the log: " + line)
                            .orElse("");
            return failed(s, e.code(), e.message() + cause, withEvidence(e.output(), log));
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw interrupted(e);
            }
            StepCode code = DiskSpace.isFull(e) ? StepCode.DISK_FULL : StepCode.IO_ERROR;
            return failed(s, code, String.valueOf(e), "");
        } finally {
            resuming = false;
        }
    }

    private static String withEvidence(String output, String evidence) {
        return evidence.isBlank() ? output : output.isBlank() ? evidence : output.stripTrailing() + "\n" + evidence;
    }

    /** The agent's shutdown interrupts I/O. The action has not failed. */
    private static InterruptedException interrupted(IOException e) {
        InterruptedException interrupted = new InterruptedException(String.valueOf(e.getMessage()));
        interrupted.initCause(e);
        return interrupted;
    }

    private JobEvent prove(JobState.Proving s) throws InterruptedException {
        ActionSpec action = action(s.index());
        if (action.until().isEmpty()) {
            return new JobEvent.Proven(s.ended());
        }
        Deadline deadline = deadline(s, s.since(), action);
        Instant reportAt = now().plus(REPORT_EVERY);
        LivenessCheck lifeline = new LivenessCheck(action.alive(), conditions, context.clock());
        Optional<ConditionEvaluator.Answer> previous = Optional.empty();
        Optional<Stall> stall = action.stalled().map(Stall::new);
        AbortMark abort = new AbortMark(directory.path());
        while (true) {
            boolean last = deadline.passed();
            Deadline look = new Deadline(later(deadline.at(), now().plus(SHORTEST_LOOK)), context.clock());
            Optional<ConditionEvaluator.Answer> missing = conditions.missing(action.until(), look);
            if (missing.isEmpty()) {
                return new JobEvent.Proven(now());
            }
            // A check that the deadline cut short says little about the cause.
            Optional<ConditionEvaluator.Answer> earlier = previous.filter(answer -> look.passed());
            previous = missing;
            Optional<ConditionEvaluator.Answer> dead = lifeline.broken();
            boolean stalled = stall.isPresent()
                    && stall.get().isReached(missing.get().erring(), now(), () -> ProductLog.activity(context));
            if (last || dead.isPresent() || stalled || deadline.passed()) {
                Duration waited = Duration.between(s.since(), now());
                String log = actions.evidence(context.values().work(action.work()));
                String recent = addedSince(earlierLog, log);
                String message = dead.map(guard -> exited(guard, recent))
                        .orElseGet(() -> missing.get().found()
                                + earlier.map(answer -> "; before that: " + answer.found())
                                        .orElse("")
                                + (stalled ? "; " + stall.orElseThrow().describe() : "")
                                + " (waited " + Text.duration(waited)
                                + FailureLine.error(recent)
                                        .map(line -> "; last error in the log: " + line)
                                        .orElse("") + ")");
                String seen = dead.or(() -> earlier).orElseGet(missing::get).output();
                int excess = seen.length() - CONDITION_TAIL;
                reporter.keep(withEvidence(excess > 0 ? "..." + seen.substring(excess) : seen, log));
                return failed(s, StepCode.NOT_PROVEN, message, reporter.output());
            }
            if (abort.ends(Duration.between(s.ended(), now()))) {
                return failed(
                        s,
                        StepCode.ABORTED,
                        "the abort ended the wait: " + missing.get().found(),
                        reporter.output());
            }
            if (now().plus(action.every()).isAfter(reportAt)) {
                reporter.output("waiting: " + missing.get().found().replace('\n', ' ') + "\n");
                reportAt = now().plus(REPORT_EVERY);
            }
            Deadline next = deadline.orEarlier(now().plus(action.every()));
            do {
                next.pause(REPORT_EVERY);
            } while (!next.passed() && !abort.ends(Duration.between(s.ended(), now())));
        }
    }

    /** A log's tail without the part that overlaps an earlier tail. */
    private static String addedSince(String earlier, String tail) {
        int overlap = Math.min(earlier.length(), tail.length());
        while (!earlier.regionMatches(earlier.length() - overlap, tail, 0, overlap)) {
            overlap--;
        }
        return tail.substring(overlap);
    }

    /** The message for a failed {@code alive} guard. An error in the guard's own output is the most recent one. */
    private String exited(ConditionEvaluator.Answer guard, String log) {
        String cause = FailureLine.of(String.join("\n", workOutput, log, guard.output()))
                .orElse(guard.found());
        return "the process exited (" + cause + ")";
    }

    private JobEvent failed(JobState state, StepCode code, String message, String output) {
        int index = state instanceof JobState.Asking s
                ? s.index()
                : state instanceof JobState.Working w ? w.index() : ((JobState.Proving) state).index();
        return new JobEvent.Fail(Verdict.failed(code, message, title(index), output));
    }

    private Deadline stepDeadline(JobState state) {
        return new Deadline(state.ledger().startedAt().plus(timeout), context.clock());
    }

    private Deadline deadline(JobState state, Instant since, ActionSpec action) {
        return stepDeadline(state).orEarlier(since.plus(action.within()));
    }

    private ActionSpec action(int index) {
        return phase.actions().get(index);
    }

    private String title(int index) {
        try {
            return context.values().text(action(index).title());
        } catch (IllegalArgumentException e) {
            return action(index).title();
        }
    }

    private Instant now() {
        return context.clock().instant();
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
