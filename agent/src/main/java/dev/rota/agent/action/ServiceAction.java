package dev.rota.agent.action;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.JobCommandRunner;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.Daemons;
import dev.rota.agent.exec.PidFile;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.internal.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Starts or stops a systemd unit, or a plain daemon with a process id file. */
final class ServiceAction implements Action<Work.Service> {
    /** A daemon that has not exited is killed at most this long before the deadline, which leaves time to confirm its exit. */
    private static final Duration KILL_AHEAD = Duration.ofSeconds(5);

    private static final String START = "START";

    @Override
    public ActionResult perform(Work.Service work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        if (!work.unit().isEmpty()) {
            return systemd(work, task);
        }
        PidFile file = new PidFile(pidFile(work));
        return verb(work).equals(START) ? start(work, file, task) : stop(work, file, task);
    }

    @Override
    public List<String> preview(Work.Service work) {
        String verb = String.valueOf(work.verb()).toLowerCase(Locale.ROOT);
        if (!work.unit().isEmpty()) {
            return List.of("run systemctl " + verb + " -- " + work.unit());
        }
        String file = "PID file " + work.pidFile().orElse("");
        return work.command().isEmpty()
                ? List.of(
                        "stop the process in " + work.pidFile().orElse("") + " with TERM, then KILL near the deadline")
                : List.of("start " + ShellWords.join(work.command()), file);
    }

    @Override
    public boolean leavesTraces() {
        return true;
    }

    @Override
    public boolean canResume(Work.Service work, ActionTask task, boolean sameBoot) throws IOException {
        boolean command = !work.unit().isEmpty() || verb(work).equals(START);
        return command && JobCommandRunner.canResume(task, sameBoot);
    }

    @Override
    public String evidence(Work.Service work) throws IOException {
        return LogTail.of(work.log());
    }

    /** Returns the verb's name, because its type is not accessible here. */
    private static String verb(Work.Service work) {
        return String.valueOf(work.verb());
    }

    private static Path pidFile(Work.Service work) throws ActionFailure {
        return Path.of(work.pidFile()
                .orElseThrow(() -> new ActionFailure(StepCode.BAD_REQUEST, "a plain daemon needs a PID file")));
    }

    /** Controls a system unit, so the recipe's user does not apply. */
    private static ActionResult systemd(Work.Service work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        String verb = verb(work).toLowerCase(Locale.ROOT);
        CommandLine command = CommandLine.of(List.of("systemctl", verb, "--", work.unit()), RunAs.self());
        return ended(command, JobCommandRunner.run(command, task));
    }

    private static ActionResult start(Work.Service work, PidFile file, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        if (file.running().isPresent()) {
            return ActionResult.at(task.context().clock().instant());
        }
        CommandLine daemon = new CommandLine(
                work.command(),
                task.context().environment(),
                work.directory(),
                Optional.empty(),
                task.context().user());
        Path log = Path.of(work.log().orElse("/dev/null"));
        CommandLine starter = Daemons.starter(daemon, pidFile(work), log);
        return ended(daemon, JobCommandRunner.run(starter, task));
    }

    private static ActionResult ended(CommandLine command, JobCommandRunner.Ended ended) throws ActionFailure {
        if (ended.exit() != 0) {
            throw new ActionFailure(
                    StepCode.EXIT_STATUS,
                    OutputExpectations.exited(command.text(), ended.exit(), ended.output()),
                    ended.output());
        }
        return new ActionResult(ended.at(), ended.spentMs(), Map.of(), ended.output());
    }

    private static ActionResult stop(Work.Service work, PidFile file, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Instant begun = task.context().clock().instant();
        Duration left = task.deadline().remaining();
        Duration ahead = left.dividedBy(2).compareTo(KILL_AHEAD) < 0 ? left.dividedBy(2) : KILL_AHEAD;
        Instant giveUp = task.deadline().at();
        if (!Daemons.stop(
                file,
                task.context().user(),
                giveUp.minus(ahead),
                giveUp,
                task.context().clock())) {
            throw new ActionFailure(
                    StepCode.TIMED_OUT, "the process in " + work.pidFile().orElse("") + " is still running after KILL");
        }
        Instant now = task.context().clock().instant();
        return new ActionResult(now, Duration.between(begun, now).toMillis(), Map.of(), "");
    }
}
