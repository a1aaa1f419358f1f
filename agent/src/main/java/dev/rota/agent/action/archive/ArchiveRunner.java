package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.ProgressMeter;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.exec.WorkerProcess;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Runs an archive job and meters it. A large one runs in a worker process: the agent's JVM has a small heap, hashes
 * slowly without the optimizing compiler, and would keep the memory afterwards.
 */
public final class ArchiveRunner implements ArchiveJob.Listener {
    /** Below this, starting a JVM takes longer than the job. */
    private static final long SMALL_BYTES = 2 << 20;

    private static final long BYTES_PER_ENTRY = 1024;
    private static final long SMALL_ENTRIES = SMALL_BYTES / BYTES_PER_ENTRY;
    private static final long SMALL_INDEX_BYTES = 256 << 10;
    private static final int MAX_OUTPUT = 4000;
    private static final Set<ArchiveJob.Operation> WRITING =
            Set.of(ArchiveJob.Operation.PRECOPY, ArchiveJob.Operation.CREATE, ArchiveJob.Operation.CREATE_UNRECORDED);

    private final Progress progress;
    private final StringBuilder output = new StringBuilder();
    private final Map<Path, Long> sizes = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private boolean attributesRecorded;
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
            return isSmall(job) ? new ArchiveOperations(job, runner, false).run() : runner.runInWorker(job);
        } finally {
            runner.meter.close();
        }
    }

    private static boolean isSmall(ArchiveJob job) throws IOException {
        if (!WRITING.contains(job.operation())) {
            // Even a tiny xz file may ask for a dictionary that exceeds the agent's heap.
            return Bulk.sizeWith(job.archive()) < SMALL_BYTES
                    && ArchiveFormat.of(job.archive()) != ArchiveFormat.TAR_XZ;
        }
        BackupSource source = new BackupSource(job.paths());
        AtomicLong entries = new AtomicLong();
        AtomicLong bytes = new AtomicLong();
        for (Path path : job.paths()) {
            source.visit(path.toRealPath(), (file, found) -> {
                bytes.addAndGet(found.size() + BYTES_PER_ENTRY);
                return entries.incrementAndGet() < SMALL_ENTRIES;
            });
        }
        Path index = job.precopy().resolve(Precopy.INDEX);
        boolean hasLargeIndex = Files.exists(index) && Files.size(index) >= SMALL_INDEX_BYTES;
        if (entries.get() >= SMALL_ENTRIES || hasLargeIndex) {
            return false;
        }
        // A backup that lacks room gives up a precopy with outdated files.
        long copied = Precopy.open(job.precopy(), source, job.paths())
                .filter(precopy -> !precopy.hasOutdatedCopies())
                .map(Precopy::unchangedBytes)
                .orElse(0L);
        return bytes.get() - copied < SMALL_BYTES;
    }

    private ArchiveJob.Result runInWorker(ArchiveJob job) throws ActionFailure, IOException, InterruptedException {
        int exit = WorkerProcess.run(ArchiveWorker.class, job.arguments(), this::receive);
        if (failure != null) {
            throw failure;
        }
        if (result == null) {
            throw new ActionFailure(
                    StepCode.IO_ERROR,
                    "the worker process for " + job.archive() + " exited with code " + exit
                            + "; check the node's free memory, and restart the agent if Rota or Java was updated since its start",
                    output.toString());
        }
        return result;
    }

    private void receive(String line) {
        String[] words = line.split(" ", -1);
        switch (words.length == 3 ? words[0] : "") {
            case ArchiveWorker.STARTED -> start(URLDecoder.decode(words[2], UTF_8), Long.parseLong(words[1]));
            case ArchiveWorker.ADVANCED -> add(Long.parseLong(words[1]));
            case ArchiveWorker.MEASURED ->
                sizes.put(new RawPath(URLDecoder.decode(words[2], UTF_8)).toPath(), Long.parseLong(words[1]));
            case ArchiveWorker.RECORDED -> attributesRecorded = Boolean.parseBoolean(words[1]);
            case ArchiveWorker.NOTED -> notes.add(URLDecoder.decode(words[2], UTF_8));
            case ArchiveWorker.DONE ->
                result = new ArchiveJob.Result(
                        words[2],
                        Long.parseLong(words[1]),
                        sizes,
                        new ArchiveJob.Attributes(attributesRecorded, notes));
            case ArchiveWorker.FAILED ->
                failure = new ActionFailure(StepCode.valueOf(words[1]), URLDecoder.decode(words[2], UTF_8));
            default -> {
                if (output.length() < MAX_OUTPUT) {
                    output.append(line).append('\n');
                }
            }
        }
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
