package dev.rota.agent.job.store;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rota.agent.exec.ElapsedClock;
import dev.rota.agent.exec.JobCommand;
import dev.rota.agent.step.JobState;
import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The files of one step: {@code step} holds the request, states and result, {@code a<i>} belongs to action i, and
 * {@code acked} marks a result that the coordinator has committed.
 */
public final class JobDirectory {
    private final Path path;
    private final StepFile file;

    public JobDirectory(Path path) {
        this.path = path;
        this.file = new StepFile(path.resolve("step"));
    }

    public Path path() {
        return path;
    }

    /** Persists the request, which creates the step. */
    public void create(RunStep order) throws IOException {
        Path rollout = path.resolveSibling("");
        DurableFiles.directories(rollout);
        DurableFiles.directory(path);
        try {
            file.create(order.toByteArray());
            // The step is new, so the order in which these reach the disk does not matter.
            DurableFiles.sync(path);
            DurableFiles.sync(rollout);
        } catch (IOException e) {
            // The request is refused, so a restarted agent must not find it and run it.
            Files.deleteIfExists(path.resolve("step"));
            throw e;
        }
    }

    /** Whether the step's request was written completely. */
    public boolean exists() throws IOException {
        return file.read().containsKey(StepFile.Kind.ORDER);
    }

    /** The request as it was received. */
    public RunStep order() throws IOException {
        byte[] bytes = file.read().get(StepFile.Kind.ORDER);
        if (bytes == null) {
            throw new IOException(path + " contains no step");
        }
        try {
            return RunStep.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(path + " contains a damaged step", e);
        }
    }

    /** Whether a request with this step's id is a resend of it, and not a new step of a coordinator that has lost its history. */
    public boolean isResentBy(RunStep request) throws IOException {
        RunStep stored = order();
        if (!stored.getToken().isEmpty() && !request.getToken().isEmpty()) {
            return stored.getToken().equals(request.getToken());
        }
        // Without tokens: no coordinator waits again for a result that it has committed. Releases differ in which
        // values they send.
        return !isAcked()
                && stored.getRecipeDigest().equals(request.getRecipeDigest())
                && stored.getArtifact().getSha256().equals(request.getArtifact().getSha256())
                && stored.getBack() == request.getBack()
                && stored.getUndo() == request.getUndo()
                && stored.getModules() == request.getModules()
                && stored.getSqlList().equals(request.getSqlList())
                && stored.getBackupSha256().equals(request.getBackupSha256())
                && stored.getValuesMap().entrySet().stream()
                        .allMatch(v -> request.getValuesOrDefault(v.getKey(), v.getValue())
                                .equals(v.getValue()));
    }

    public Instant lastWritten() throws IOException {
        return Files.getLastModifiedTime(path.resolve("step")).toInstant();
    }

    /** The step's persisted state; empty if it has not started. */
    public Optional<JobState> progress() throws IOException {
        byte[] text = file.read().get(StepFile.Kind.STATE);
        return text == null
                ? Optional.empty()
                : Optional.of(JobStateCodec.decode(new String(text, StandardCharsets.UTF_8)));
    }

    /** The process group of the step's command, if one runs. */
    public OptionalLong group() throws IOException {
        if (progress().orElse(null) instanceof JobState.Working w) {
            JobCommand command = new JobCommand(action(w.index(), w.round()));
            return command.status() == JobCommand.Status.RUNNING ? command.group() : OptionalLong.empty();
        }
        return OptionalLong.empty();
    }

    /** Ends the step's command, if one runs. */
    public void endCommand(Duration grace) throws IOException, InterruptedException {
        if (progress().orElse(null) instanceof JobState.Working w) {
            new JobCommand(action(w.index(), w.round())).end(grace);
        }
    }

    /** Durably records the step's state. */
    public void save(JobState state) throws IOException {
        file.append(StepFile.Kind.STATE, JobStateCodec.encode(state).getBytes(StandardCharsets.UTF_8));
    }

    /** The result, if the step has ended. */
    public Optional<StepResult> result() throws IOException {
        byte[] bytes = file.read().get(StepFile.Kind.RESULT);
        return bytes == null ? Optional.empty() : Optional.of(StepResult.parseFrom(bytes));
    }

    /** Durably records the result. */
    public void finish(StepResult result) throws IOException {
        file.append(StepFile.Kind.RESULT, result.toByteArray());
    }

    /** Records that the coordinator has committed the result. If a power failure loses this mark, the result is resent. */
    public void ack() throws IOException {
        try {
            Files.createFile(path.resolve("acked"));
        } catch (FileAlreadyExistsException | NoSuchFileException e) {
            // It was acknowledged twice, or its directory is gone.
        }
    }

    boolean isAcked() {
        return Files.exists(path.resolve("acked"));
    }

    /** The directory of an action; each round of a repeated one has its own. */
    public Path action(int index, int round) {
        return path.resolve(round == 0 ? "a" + index : "a" + index + "." + round);
    }

    /** The clock of the step's deadlines. After a reboot it starts from {@code now}, but not before the step began. */
    public Clock clock(Instant now) throws IOException {
        Optional<Instant> begun = progress().map(state -> state.ledger().startedAt());
        return ElapsedClock.stored(
                path.resolve("clock"), begun.filter(now::isBefore).orElse(now));
    }
}
