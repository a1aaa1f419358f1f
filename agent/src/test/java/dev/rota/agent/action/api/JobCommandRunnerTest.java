package dev.rota.agent.action.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.Bench;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.JobCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobCommandRunnerTest {
    private final ActionTask task;
    private final JobCommand job;
    private final CommandLine command;

    JobCommandRunnerTest(@TempDir Path directory) throws IOException {
        Bench bench = new Bench(directory);
        this.task = new ActionTask(bench.context, directory.resolve("job"), bench.deadline(), text -> {});
        this.job = new JobCommand(task.directory());
        this.command = new CommandLine(
                List.of("echo", "ran"), Map.of(), Optional.empty(), Optional.empty(), bench.context.user());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aCommandThatStartsAndEndsBetweenTwoPollsHasRun(int poll)
            throws ActionFailure, IOException, InterruptedException {
        JobCommandRunner.Ended ended = await(new Wrapper(poll, () -> {
            try {
                job.start(command, 1024).onExit().join();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));

        assertThat(ended.exit()).isZero();
        assertThat(ended.output()).contains("ran");
    }

    @Test
    void aWrapperThatEndsWithoutTracesHasNotStartedTheCommand() {
        assertThatThrownBy(() -> await(new Wrapper(2, () -> {}))).hasMessageContaining("cannot start 'echo ran'");
    }

    private JobCommandRunner.Ended await(Process wrapper) throws ActionFailure, IOException, InterruptedException {
        try (DumpMonitor dumps = new DumpMonitor(task.context().places().backups(), task.progress())) {
            return JobCommandRunner.awaitEnd(job, wrapper, command, task, dumps, () -> false);
        }
    }

    /** Does all its work, and ends, when it is asked for the n-th time whether it is alive. */
    private static final class Wrapper extends Process {
        private final Runnable work;
        private int polls;

        Wrapper(int polls, Runnable work) {
            this.polls = polls;
            this.work = work;
        }

        @Override
        public boolean isAlive() {
            if (--polls == 0) {
                work.run();
            }
            return polls > 0;
        }

        @Override
        public int exitValue() {
            return 0;
        }

        @Override
        public int waitFor() {
            return 0;
        }

        @Override
        public void destroy() {}

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return InputStream.nullInputStream();
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }
    }
}
