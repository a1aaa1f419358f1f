package dev.rota.agent.action.compose.host;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.exec.AttachedProcess;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Runs the programs of one command of the Compose script, with its variables and within its deadline. */
public final class Programs {
    private static final Duration UNLIMITED = Duration.ofDays(365);
    private static final Duration CLEAN_UP = Duration.ofSeconds(10);

    private final Map<String, String> environment;
    private final Deadline deadline;

    /** Whether a time-out ends this process with a signal, instead of through the deadline. */
    private final boolean ownProcess;

    public Programs(Map<String, String> environment, Deadline deadline) {
        this(environment, deadline, false);
    }

    private Programs(Map<String, String> environment, Deadline deadline, boolean ownProcess) {
        this.environment = environment;
        this.deadline = deadline;
        this.ownProcess = ownProcess;
    }

    /** For a process that serves one command. The process that has started it also ends it. */
    public static Programs ofOwnProcess() {

        return new Programs(System.getenv(), Deadline.in(UNLIMITED, Clock.systemUTC()), true);
    }

    /** The same with an earlier deadline. */
    public Programs within(Duration limit) {
        return new Programs(environment, Deadline.in(deadline.remaining(limit), deadline.clock()), ownProcess);
    }

    /** For long work that runs no program. */
    public void requireTime(String work) {
        if (deadline.passed()) {
            throw new ComposeFailure(ComposeFailure.Kind.TIMED_OUT, work + " timed out");
        }
    }

    /** Does the work, and runs a program if it times out. That program outlives this process, which is killed shortly afterwards. */
    public int onTimeOut(List<String> cleanUp, IntSupplier work) {
        Runnable detached = () -> new Programs(environment, Deadline.in(CLEAN_UP, Clock.systemUTC()))
                .run(Stream.concat(Stream.of("setsid", "--fork"), cleanUp.stream())
                        .toList());
        Thread atSignal = new Thread(detached);
        if (ownProcess) {
            Runtime.getRuntime().addShutdownHook(atSignal);
        }
        try {
            return work.getAsInt();
        } catch (ComposeFailure failure) {
            if (failure.kind() == ComposeFailure.Kind.TIMED_OUT) {
                detached.run();
            }
            throw failure;
        } finally {
            if (ownProcess) {
                forget(atSignal);
            }
        }
    }

    private static void forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException signalled) {
            // The hook is running.
        }
    }

    /** {@code text} is the standard output, or the standard error of a program that has failed. */
    public record Answer(boolean succeeded, String text) {
        public String lastLine() {
            return text.strip().lines().reduce((earlier, later) -> later).orElse("");
        }
    }

    Map<String, String> environment() {
        return environment;
    }

    public Answer run(List<String> command) {
        return run(command, Map.of(), Optional.empty(), false);
    }

    /** With {@code withErrors}, the answer has both outputs. */
    public Answer run(
            List<String> command, Map<String, String> variables, Optional<String> directory, boolean withErrors) {
        Map<String, String> all = new TreeMap<>(environment);
        all.putAll(variables);
        CommandLine line = new CommandLine(command, all, directory, Optional.empty(), RunAs.self());
        try {
            CommandRunner.Result result = withErrors
                    ? CommandRunner.run(line, deadline.remaining())
                    : CommandRunner.list(line, deadline.remaining());
            if (result.timedOut()) {
                throw new ComposeFailure(ComposeFailure.Kind.TIMED_OUT, "'" + line.text() + "' timed out");
            }
            if (result.truncated() && !withErrors) {
                throw ComposeFailure.failed("'" + line.text() + "' printed more than 1 MB");
            }
            return new Answer(result.exit() == 0, result.output());
        } catch (IOException e) {
            throw ComposeFailure.failed("cannot run '" + line.text() + "': " + e.getMessage());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Runs a program with this process's input and output, and returns its exit code. Not for the agent's own process. */
    public int runAttached(List<String> command, Map<String, String> variables, String directory) {
        try {
            return AttachedProcess.run(command, variables, Path.of(directory));
        } catch (IOException e) {
            throw ComposeFailure.failed("cannot run " + command.get(0) + ": " + e.getMessage());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Sleeps between two inspections of the containers. */
    public void pause(Duration time) {
        requireTime("the wait for a container");
        try {
            deadline.pause(time);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static ComposeFailure interrupted() {
        return new ComposeFailure(ComposeFailure.Kind.INTERRUPTED, "interrupted");
    }
}
