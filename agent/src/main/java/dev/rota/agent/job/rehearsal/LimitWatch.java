package dev.rota.agent.job.rehearsal;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.sandbox.MemoryUse;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.exec.sandbox.Supervisor;
import dev.rota.agent.file.DiskSpace;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.text.Text;
import dev.rota.contract.yaml.Units;
import dev.rota.internal.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the time, memory and disk space of a rehearsal, and reports a limit that is exceeded. */
final class LimitWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LimitWatch.class);
    private static final Duration EVERY = Duration.ofMillis(250);
    /** Other processes can mask the growth of the copy by freeing space, so it is measured at least this often. */
    private static final Duration MEASURE_EVERY = Duration.ofSeconds(15);

    private static final Pattern TOTAL = Pattern.compile("^(\\d+)\\t", Pattern.MULTILINE);

    private final Path directory;
    private final Budget budget;
    private final Supervisor supervisor;
    private final Consumer<RehearsalFailure> abort;
    private final long begun = System.nanoTime();
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.factory("rehearsal-limits"));

    private long usedBytes;
    private long freeWhenMeasured;
    private long measured = begun;

    /** The limits in force. */
    record Budget(long diskBytes, long reserveBytes, long memoryBytes, Duration time) {
        /** Fills in the defaults from what the host has now. */
        static Budget of(RehearsalSettings settings, Path parent, long floorBytes)
                throws IOException, RehearsalFailure {
            long free = DiskSpace.free(parent);
            long reserve = Math.max(settings.reserveBytes(), floorBytes);
            if (free <= reserve) {
                throw RehearsalFailure.refused(StepCode.DISK_FULL.name(), belowReserve(parent, free, reserve));
            }
            return new Budget(
                    settings.diskBytes().orElse(free / 2),
                    reserve,
                    settings.memoryBytes().orElse(MemoryUse.available() / 2),
                    settings.time());
        }
    }

    private interface Check {
        void run() throws IOException, InterruptedException, RehearsalFailure;
    }

    LimitWatch(Path directory, Budget budget, Supervisor supervisor, Consumer<RehearsalFailure> abort)
            throws IOException {
        this.directory = directory;
        this.budget = budget;
        this.supervisor = supervisor;
        this.abort = abort;
        this.freeWhenMeasured = DiskSpace.free(directory);
    }

    /** Begins to watch; the directory must exist. */
    void start() {
        threads.execute(() -> repeat(this::checkHost));
        threads.execute(() -> repeat(this::checkSize));
    }

    private static String belowReserve(Path path, long free, long reserve) {
        return "only " + Text.size(free) + " are free at " + path + ", and " + Text.size(reserve)
                + " are reserved for production (rehearsal.reserve); free some space, or set rehearsal.directory";
    }

    private void repeat(Check check) {
        try {
            while (true) {
                Thread.sleep(EVERY.toMillis());
                check.run();
            }
        } catch (RehearsalFailure e) {
            abort.accept(e);
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot watch the limits", e);
            abort.accept(RehearsalFailure.interrupted(StepCode.IO_ERROR.name(), "cannot watch the limits: " + e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void checkHost() throws IOException, RehearsalFailure {
        if (System.nanoTime() - begun > budget.time().toNanos()) {
            throw RehearsalFailure.failed(
                    StepCode.TIMED_OUT.name(),
                    "the rehearsal took longer than " + Units.format(budget.time()) + " (rehearsal.time)");
        }
        long free = DiskSpace.free(directory);
        if (free < budget.reserveBytes()) {
            throw RehearsalFailure.failed(
                    StepCode.DISK_FULL.name(), belowReserve(directory.resolveSibling(""), free, budget.reserveBytes()));
        }
        long memory = MemoryUse.of(supervisor.processes());
        if (memory > budget.memoryBytes()) {
            throw RehearsalFailure.failed(
                    RehearsalFailure.MEMORY_LIMIT,
                    "the rehearsal used " + Text.size(memory) + " of memory; its limit is "
                            + Text.size(budget.memoryBytes()) + " (rehearsal.memory)");
        }
    }

    /** Walking the copy is expensive, so it waits until the loss of free space suggests that the limit is reached. */
    private void checkSize() throws IOException, InterruptedException, RehearsalFailure {
        long free = DiskSpace.free(directory);
        if (usedBytes + freeWhenMeasured - free <= budget.diskBytes()
                && System.nanoTime() - measured < MEASURE_EVERY.toNanos()) {
            return;
        }
        List<String> du = List.of("nice", "ionice", "-t", "-c", "2", "-n", "7", "du", "-skx", directory.toString());
        // du complains about files that vanish meanwhile, but still prints the total.
        String output = CommandRunner.run(CommandLine.of(du, RunAs.self()), budget.time())
                .output();
        Matcher total = TOTAL.matcher(output);
        if (!total.find()) {
            throw new IOException("du printed no total: " + output.strip());
        }
        usedBytes = Long.parseLong(total.group(1)) * 1024;
        freeWhenMeasured = free;
        measured = System.nanoTime();
        if (usedBytes > budget.diskBytes()) {
            throw RehearsalFailure.failed(
                    StepCode.DISK_FULL.name(),
                    "the copy used " + Text.size(usedBytes) + " of disk space; its limit is "
                            + Text.size(budget.diskBytes()) + " (rehearsal.disk)");
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
