package dev.rota.agent.action;

import dev.rota.agent.exec.CommandLine;
import dev.rota.contract.Work;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a command; it outlives the agent and runs once for each action directory. */
final class RunAction implements Action<Work.Run> {
    @Override
    public Done perform(Work.Run work, Task task) throws ActionFailure, IOException, InterruptedException {
        CommandLine command = task.context().commandLine(work);
        JobCommands.Ended ended = JobCommands.run(command, task);
        Optional<Expectations.Mismatch> refusal = Expectations.mismatch(work, ended.exit(), ended.output());
        if (refusal.isPresent()) {
            throw new ActionFailure(
                    refusal.get().code(),
                    "'" + command.text() + "' " + refusal.get().text(),
                    ended.output());
        }
        return new Done(ended.at(), ended.spentMs(), Map.of(), ended.output());
    }

    @Override
    public List<String> preview(Work.Run work) {
        List<String> lines = new ArrayList<>(List.of("run " + WorkText.command(work.command())));
        lines.addAll(WorkText.variables("with", work.environment()));
        work.directory().ifPresent(directory -> lines.add("in " + directory));
        work.stdin().ifPresent(text -> lines.add("reads " + WorkText.quoted(text)));
        if (!work.exit().equals(List.of(0))) {
            lines.add(work.exit().isEmpty() ? "any exit code is good" : "good exit codes: " + WorkText.numbers(work.exit()));
        }
        lines.addAll(WorkText.answers(work.expect(), work.reject()));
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
    public boolean canResume(Work.Run work, Task task, boolean sameBoot) throws IOException {
        return JobCommands.canResume(task, sameBoot);
    }
}
