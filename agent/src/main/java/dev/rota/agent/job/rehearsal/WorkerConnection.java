package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.api.FailureLine;
import dev.rota.contract.protocol.StepCode;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent's end of the pipes to a {@link StageWorker}. Other threads use the pipes, so that waiting can be interrupted. */
final class WorkerConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerConnection.class);
    private static final int MAX_ERRORS = 4096;
    private static final int MAX_QUEUED = 64;
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(5);

    private final Process process;
    private final DataOutputStream out;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(DaemonThreads.factory("worker-input"));
    private final ExecutorService readers = Executors.newCachedThreadPool(DaemonThreads.factory("worker-output"));
    private final BlockingQueue<AgentMessage> messages = new LinkedBlockingQueue<>(MAX_QUEUED);
    private final CountDownLatch errorsEnded = new CountDownLatch(1);
    private final StringBuffer errors = new StringBuffer();

    private interface Output {
        void write(DataOutputStream out) throws IOException;
    }

    WorkerConnection(Process process, WorkerSetup setup) {
        this.process = process;
        this.out = new DataOutputStream(process.getOutputStream());
        readers.execute(this::readMessages);
        readers.execute(this::readErrors);
        send(setup::write);
    }

    private void send(Output output) {
        writer.execute(() -> {
            try {
                output.write(out);
                out.flush();
            } catch (IOException e) {
                LOG.debug("the worker has ended", e);
            }
        });
    }

    private void readMessages() {
        try {
            AgentMessage message;
            do {
                message = next();
                messages.put(message);
            } while (message.hasProgress() || message.hasResult());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** An empty message marks the end of the stream. */
    private AgentMessage next() {
        try {
            return Objects.requireNonNullElse(
                    AgentMessage.parseDelimitedFrom(process.getInputStream()), AgentMessage.getDefaultInstance());
        } catch (IOException e) {
            LOG.debug("cannot read from the worker", e);
            return AgentMessage.getDefaultInstance();
        }
    }

    private void readErrors() {
        try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (errors.length() < MAX_ERRORS) {
                    errors.append(line).append('\n');
                }
            }
        } catch (IOException e) {
            LOG.debug("cannot read from the worker", e);
        } finally {
            errorsEnded.countDown();
        }
    }

    /** The start of what the worker, and the programs that set up its sandbox, wrote to standard error. */
    String errors() {
        return errors.toString();
    }

    /** Runs a stage. If the worker ends instead, the result is a failure with the code {@code COMMAND_LOST}. */
    StepResult run(RunStep order, Consumer<StepProgress> progress) throws InterruptedException {
        send(order::writeDelimitedTo);
        AgentMessage message = messages.take();
        while (message.hasProgress()) {
            progress.accept(message.getProgress());
            message = messages.take();
        }
        if (message.hasResult()) {
            return message.getResult();
        }
        boolean ended = errorsEnded.await(EXIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                && process.waitFor(EXIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        return StepResult.newBuilder()
                .setOutcome(StepOutcome.STEP_OUTCOME_FAILED)
                .setCode(StepCode.COMMAND_LOST.name())
                .setMessage("the worker process ended" + (ended ? " with exit code " + process.exitValue() : "")
                        + FailureLine.of(errors()).map(line -> ": " + line).orElse(""))
                .setOutputTail(errors())
                .build();
    }

    /** Tells the worker to end. */
    @Override
    public void close() {
        send(DataOutputStream::close);
        writer.shutdown();
        readers.shutdownNow();
    }
}
