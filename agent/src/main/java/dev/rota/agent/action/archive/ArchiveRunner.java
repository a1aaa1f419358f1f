package dev.rota.agent.action.archive;

import static dev.rota.agent.action.archive.BackupSource.SMALL_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.ProgressMeter;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.exec.WorkerProcess;
import dev.rota.agent.file.JnaLibrary;
import dev.rota.agent.store.TreeSize;
import dev.rota.archive.ArchiveFormat;
import dev.rota.archive.RawPath;
import dev.rota.contract.protocol.StepCode;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs an archive job and meters it. A large one runs in a worker process: the agent's JVM has a small heap, hashes
 * slowly without the optimizing compiler, and would keep the memory afterwards.
 */
public final class ArchiveRunner implements ArchiveJob.Listener {
    private static final int MAX_OUTPUT = 4000;

    private final Progress progress;
    private final StringBuilder output = new StringBuilder();
    private final Map<Path, Long> sizes = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private boolean attributesRecorded;
    private TreeSize tree = ArchiveJob.Result.NO_TREE;
    private volatile ProgressMeter meter;
    private ArchiveJob.@Nullable Result result;
    private @Nullable ActionFailure failure;

    private ArchiveRunner(Progress progress) {
        this.progress = progress;
        this.meter = progress.start("", 0);
    }

    /** Unpacks a release into an empty directory. */
    public static void unpack(Path archive, Path into, StepContext context, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        run(ArchiveJob.of(ArchiveJob.Operation.UNPACK, archive, List.of(into), "", context), progress);
    }

    static ArchiveJob.Result run(ArchiveJob job, Progress progress)
            throws ActionFailure, IOException, InterruptedException {
        ArchiveRunner runner = new ArchiveRunner(progress);
        try {
            JnaLibrary.locate(job.data());
            // A release may be unpacked in the background at any time.
            Optional<WorkerProcess> waiting =
                    job.operation() == ArchiveJob.Operation.UNPACK ? Optional.empty() : WaitingWorker.take();
            if (waiting.isPresent()) {
                return runner.runIn(waiting.get(), job, true);
            }
            return runner.isSmall(job)
                    ? new ArchiveOperations(job, runner, false).run()
                    : runner.runIn(WorkerProcess.start(ArchiveWorker.class), job, false);
        } finally {
            runner.meter.close();
        }
    }

    private boolean isSmall(ArchiveJob job) throws IOException {
        BackupSource source = new BackupSource(job.paths());
        return switch (job.operation()) {
            case SURVEY -> source.weight(job.paths(), false) < SMALL_BYTES;
            case PRECOPY -> false;
            case CREATE, CREATE_UNRECORDED -> {
                long weight = source.weight(job.archived(), true) + source.weight(job.trees(), false);
                yield weight < SMALL_BYTES
                        && weight + new TreeOperations(job, this, TreeOperations.SETTLING).unreadBytes() < SMALL_BYTES;
            }
            // Even a tiny xz file may ask for a dictionary that exceeds the agent's heap.
            case VERIFY, COMPARE_DIGEST, MEASURE, RESTORE, UNPACK ->
                Files.size(job.archive()) < SMALL_BYTES
                        && Bulk.of(job.archive()).isEmpty()
                        && ArchiveFormat.of(job.archive()) != ArchiveFormat.TAR_XZ;
        };
    }

    /** Whether a job with stored trees is to follow during an outage. */
    private static boolean keepsWorker(ArchiveJob job, boolean hasWaited) throws IOException {
        return switch (job.operation()) {
            case PRECOPY -> true;
            case VERIFY, MEASURE -> !Bulk.of(job.archive()).isEmpty();
            case SURVEY, COMPARE_DIGEST -> hasWaited;
            case CREATE, CREATE_UNRECORDED, RESTORE, UNPACK -> false;
        };
    }

    private ArchiveJob.Result runIn(WorkerProcess worker, ArchiveJob job, boolean hasWaited)
            throws ActionFailure, IOException, InterruptedException {
        boolean kept = false;
        try {
            worker.request(String.join(" ", job.arguments()), this::receive);
            kept = result != null && keepsWorker(job, hasWaited);
        } finally {
            if (kept) {
                WaitingWorker.keep(worker);
            } else {
                worker.kill();
            }
        }
        if (failure != null) {
            throw failure;
        }
        if (result == null) {
            throw new ActionFailure(
                    StepCode.IO_ERROR,
                    "the worker process for " + job.archive() + " exited with code " + worker.exitCode()
                            + "; check the node's free memory, and restart the agent if Rota or Java was updated since its start",
                    output.toString());
        }
        return result;
    }

    /** Returns whether the job has ended. */
    private boolean receive(String line) {
        String[] words = line.split(" ", -1);
        switch (words.length == 3 ? words[0] : "") {
            case ArchiveWorker.STARTED -> start(URLDecoder.decode(words[2], UTF_8), Long.parseLong(words[1]));
            case ArchiveWorker.ADVANCED -> add(Long.parseLong(words[1]));
            case ArchiveWorker.MEASURED ->
                sizes.put(new RawPath(URLDecoder.decode(words[2], UTF_8)).toPath(), Long.parseLong(words[1]));
            case ArchiveWorker.RECORDED -> attributesRecorded = Boolean.parseBoolean(words[1]);
            case ArchiveWorker.SURVEYED -> {
                long[] numbers = Stream.of(URLDecoder.decode(words[2], UTF_8).split(" ", -1))
                        .mapToLong(Long::parseLong)
                        .toArray();
                tree = new TreeSize(numbers[0], numbers[1], numbers[2], Boolean.parseBoolean(words[1]));
            }
            case ArchiveWorker.NOTED -> notes.add(URLDecoder.decode(words[2], UTF_8));
            case ArchiveWorker.DONE ->
                result = new ArchiveJob.Result(
                        words[2],
                        Long.parseLong(words[1]),
                        sizes,
                        new ArchiveJob.Attributes(attributesRecorded, notes),
                        tree);
            case ArchiveWorker.FAILED ->
                failure = new ActionFailure(StepCode.valueOf(words[1]), URLDecoder.decode(words[2], UTF_8));
            default -> {
                if (output.length() < MAX_OUTPUT) {
                    output.append(line).append('\n');
                }
            }
        }
        return result != null || failure != null;
    }

    @Override
    public void start(String activity, long totalBytes) {
        meter.close();
        meter = progress.start(activity, totalBytes);
    }

    @Override
    public void add(long bytes) {
        meter.add(bytes);
    }
}
