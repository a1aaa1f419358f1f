package dev.rota.agent.action.api;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.JobCommand;
import dev.rota.agent.exec.JobOutput;
import dev.rota.contract.protocol.StepCode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a command in an action's directory until it exits, or resumes waiting for one started by an earlier agent
 * process.
 */
public final class JobCommandRunner {
    private static final Logger LOG = LoggerFactory.getLogger(JobCommandRunner.class);
    private static final Duration FIRST_POLL = Duration.ofMillis(5);
    private static final Duration LAST_POLL = Duration.ofMillis(50);
    private static final Duration SHOW_EVERY = Duration.ofMillis(250);
    private static final Duration SAMPLE_EVERY = Duration.ofSeconds(2);
    private static final int SHOW_BYTES = 8 * 1024;
    /** The grace period before a command that has exceeded its deadline is killed. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final int TAIL = 32 * 1024;

    private JobCommandRunner() {}

    /** The result of a command. */
    public record Ended(int exit, String output, long spentMs, Instant at) {}

    /**
     * Whether the command is running, has recorded its exit code, or certainly never started. Missing status files prove the latter only if
     * the host has not rebooted.
     */
    public static boolean canResume(ActionTask task, boolean sameBoot) throws IOException {
        return switch (new JobCommand(task.directory()).status()) {
            case RUNNING, EXITED -> true;
            case ABSENT -> sameBoot;
            case VANISHED -> false;
        };
    }

    public static Ended run(CommandLine command, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        return run(command, task, () -> false);
    }

    /** Once {@code aborted} is true, the command is not started, or is ended with its descendants. */
    public static Ended run(CommandLine command, ActionTask task, BooleanSupplier aborted)
            throws ActionFailure, IOException, InterruptedException {
        JobCommand job = new JobCommand(task.directory());
        Process wrapper = null;
        if (job.status() == JobCommand.Status.ABSENT) {
            if (aborted.getAsBoolean()) {
                throw new ActionFailure(StepCode.ABORTED, "it was aborted before it started");
            }
            wrapper = start(job, command, task);
        }
        try (DumpMonitor dumps = new DumpMonitor(task.context().places().backups(), task.progress())) {
            return awaitEnd(job, wrapper, command, task, dumps, aborted);
        } catch (IOException e) {
            // A failed step must not leave its command running.
            try {
                job.end(GRACE);
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
    }

    static Ended awaitEnd(
            JobCommand job,
            @Nullable Process wrapper,
            CommandLine command,
            ActionTask task,
            DumpMonitor dumps,
            BooleanSupplier aborted)
            throws ActionFailure, IOException, InterruptedException {
        JobOutput shown = job.output();
        long showAt = System.nanoTime() + SHOW_EVERY.toNanos();
        long sampleAt = System.nanoTime() + SAMPLE_EVERY.toNanos();
        Duration poll = FIRST_POLL;
        while (true) {
            // In this order: the wrapper may run the whole command between the two reads.
            boolean wrapperEnded = wrapper != null && !wrapper.isAlive();
            JobCommand.Status status = job.status();
            if (status == JobCommand.Status.EXITED) {
                show(shown, task);
                return ended(job, task);
            }
            if (status == JobCommand.Status.VANISHED
                    && wrapperEnded
                    && job.group().isEmpty()) {
                throw new ActionFailure(
                        StepCode.NOT_STARTED,
                        "cannot start '" + command.text() + "': its pid cannot be written; the disk may be full");
            }
            if (status == JobCommand.Status.VANISHED) {
                throw lost(job, command);
            }
            if (status == JobCommand.Status.ABSENT && wrapperEnded) {
                throw new ActionFailure(
                        StepCode.NOT_STARTED, "cannot start '" + command.text() + "': " + job.wrapperErrors());
            }
            if (aborted.getAsBoolean() && job.group().isPresent()) {
                job.endTree();
                show(shown, task);
                throw new ActionFailure(
                        StepCode.ABORTED, "it was aborted", job.output().tail(TAIL));
            }
            if (task.deadline().passed()) {
                job.end(GRACE);
                show(shown, task);
                throw new ActionFailure(
                        StepCode.TIMED_OUT,
                        "'" + command.text() + "' timed out and was stopped",
                        job.output().tail(TAIL));
            }
            if (System.nanoTime() - showAt >= 0) {
                show(shown, task);
                showAt = System.nanoTime() + SHOW_EVERY.toNanos();
            }
            if (System.nanoTime() - sampleAt >= 0) {
                job.group().ifPresent(pid -> ProcessHandle.of(pid).ifPresent(dumps::sample));
                sampleAt = System.nanoTime() + SAMPLE_EVERY.toNanos();
            }
            pause(wrapper, task.deadline().remaining(poll));
            poll = poll.multipliedBy(5).dividedBy(4);
            poll = poll.compareTo(LAST_POLL) < 0 ? poll : LAST_POLL;
        }
    }

    /** A read error does not fail the step: the command keeps running, and its output is read in full when it exits. */
    private static void show(JobOutput shown, ActionTask task) {
        try {
            task.output().accept(shown.readNew(SHOW_BYTES));
        } catch (IOException e) {
            LOG.warn("cannot read the output of a running command in {}: {}", task.directory(), e.toString());
        }
    }

    private static Process start(JobCommand job, CommandLine command, ActionTask task) throws ActionFailure {
        try {
            return job.start(command, task.context().keepBytes());
        } catch (IOException e) {
            throw new ActionFailure(StepCode.NOT_STARTED, "cannot start '" + command.text() + "': " + e.getMessage());
        }
    }

    private static void pause(@Nullable Process wrapper, Duration time) throws InterruptedException {
        long ms = Math.max(1, time.toMillis());
        if (wrapper == null || !wrapper.isAlive()) {
            Thread.sleep(ms);
        } else {
            // Returns as soon as the wrapper exits. The result is irrelevant, because the caller reads the status
            // files.
            var unused = wrapper.waitFor(ms, TimeUnit.MILLISECONDS);
        }
    }

    private static Ended ended(JobCommand job, ActionTask task) throws IOException {
        // The files have the system's time, which may have been corrected since the step's clock started.
        Instant now = Instant.now();
        Instant end = job.endedAt().filter(t -> t.isBefore(now)).orElse(now);
        Instant start = job.startedAt().orElse(end);
        long spent = Math.max(0, Duration.between(start, end).toMillis());
        String output = job.output().text((int) task.context().keepBytes());
        return new Ended(
                job.exitCode(), output, spent, task.context().clock().instant().minus(Duration.between(end, now)));
    }

    private static ActionFailure lost(JobCommand job, CommandLine command) throws IOException {
        return new ActionFailure(
                StepCode.COMMAND_LOST,
                "'" + command.text() + "' was killed together with its wrapper; whether it took effect is unknown",
                job.output().tail(TAIL));
    }
}
