package dev.rota.agent.action;

import dev.rota.agent.action.api.AbortMark;
import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.JobCommandRunner;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.PreviewText;
import dev.rota.agent.action.compose.ComposeCall;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.JobCommand;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.internal.ShellWords;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a command that survives an agent restart, at most once per action directory. */
final class RunAction implements Action<Work.Run> {
    @Override
    public ActionResult perform(Work.Run work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        AbortMark abort = new AbortMark(task.directory().resolveSibling(""));
        CommandLine command = task.context()
                .commandLine(work)
                .with(AbortMark.VARIABLE, abort.file().toString());
        // An agent of an earlier release may have started it as a process.
        Optional<ComposeCall> direct = new JobCommand(task.directory()).status() == JobCommand.Status.ABSENT
                ? ComposeCall.of(command, task.context())
                : Optional.empty();
        JobCommandRunner.Ended ended =
                direct.isPresent() ? call(direct.get(), task) : JobCommandRunner.run(command, task);
        Optional<OutputExpectations.Mismatch> refusal = OutputExpectations.mismatch(
                ComposeCall.describe(command, task.context()), work, ended.exit(), ended.output());
        if (refusal.isPresent() && ended.exit() == AbortMark.EXIT_CODE && abort.isSet()) {
            throw new ActionFailure(StepCode.ABORTED, "the abort ended the wait for the product", ended.output());
        }
        if (refusal.isPresent()) {
            throw new ActionFailure(refusal.get().code(), refusal.get().text(), ended.output());
        }
        return new ActionResult(ended.at(), ended.spentMs(), Map.of(), ended.output());
    }

    private static JobCommandRunner.Ended call(ComposeCall call, ActionTask task)
            throws ActionFailure, InterruptedException {
        Instant began = task.context().clock().instant();
        CommandRunner.Result result = call.run(task.deadline(), task.output());
        if (result.timedOut()) {
            throw new ActionFailure(
                    StepCode.TIMED_OUT, FailureLine.of(result.output()).orElse("Compose timed out"), result.output());
        }
        Instant ended = task.context().clock().instant();
        return new JobCommandRunner.Ended(
                result.exit(), result.output(), Duration.between(began, ended).toMillis(), ended);
    }

    @Override
    public List<String> preview(Work.Run work) {
        List<String> lines = new ArrayList<>(List.of("run " + ShellWords.join(work.command())));
        lines.addAll(PreviewText.variables("with", work.environment()));
        work.directory().ifPresent(directory -> lines.add("in " + directory));
        work.stdin().ifPresent(text -> lines.add("reads " + ShellWords.quote(text)));
        if (!work.exit().equals(List.of(0))) {
            lines.add(
                    work.exit().isEmpty()
                            ? "any exit code is accepted"
                            : "accepted exit codes: " + PreviewText.numbers(work.exit()));
        }
        lines.addAll(PreviewText.answers(work.expect(), work.reject()));
        return lines;
    }

    @Override
    public boolean leavesTraces() {
        return true;
    }

    @Override
    public String evidence(Work.Run work) throws IOException {
        return LogTail.of(work.log());
    }

    @Override
    public boolean canResume(Work.Run work, ActionTask task, boolean sameBoot) throws IOException {
        return JobCommandRunner.canResume(task, sameBoot);
    }
}
