package dev.rota.coordinator.check;

import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.CommandProcess;
import dev.rota.coordinator.port.check.ExternalChecks;
import dev.rota.internal.DaemonThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Runs external checks. Commands and TCP checks share a bounded pool and fail when it is full. */
public final class ExternalCheckRunner implements ExternalChecks, AutoCloseable {
    private static final int THREADS_MAX = 32;

    private static final ThreadFactory FACTORY = DaemonThreads.factory("rota-checks");

    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(0, THREADS_MAX, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), FACTORY);
    private final BackgroundRequests web = new BackgroundRequests(FACTORY);
    private final HttpCheck http = new HttpCheck(web);
    private final PrometheusCheck prometheus = new PrometheusCheck(web);

    private final CommandProcesses processes;

    /** {@code directory} gets the records of the processes of scripts' commands. */
    public ExternalCheckRunner(Path directory) {
        processes = new CommandProcesses(directory);
    }

    @Override
    public Optional<CommandProcess> process(String job) {
        return processes.find(job);
    }

    @Override
    public void ask(Check check, Duration timeout, Consumer<CheckResult> answer) {
        try {
            if (check instanceof Check.Http h) {
                http.ask(h, timeout, answer);
            } else if (check instanceof Check.Query q) {
                prometheus.ask(q, timeout, answer);
            } else if (check instanceof Check.Tcp t) {
                threads.execute(() -> answer.accept(TcpCheck.ask(t, timeout)));
            } else {
                Check.Run run = (Check.Run) check;
                LongConsumer started = run.job().isEmpty() ? pid -> {} : pid -> processes.started(run.job(), pid);
                threads.execute(() -> answer.accept(CommandRunner.run(run, timeout, started)));
            }
        } catch (RejectedExecutionException e) {
            answer.accept(new CheckResult(false, THREADS_MAX + " checks are already in progress, which is the limit"));
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        web.close();
    }
}
