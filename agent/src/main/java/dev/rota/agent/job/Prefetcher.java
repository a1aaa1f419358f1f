package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.template.Values;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads, unpacks or stages artifacts ahead of their step, one at a time. After a failure or interruption, the step resumes
 * the partial download.
 */
final class Prefetcher {
    private static final Logger LOG = LoggerFactory.getLogger(Prefetcher.class);
    private static final Duration LIMIT = Duration.ofHours(1);

    private static final Duration GRACE = Duration.ofSeconds(2);

    private final ActionDispatcher actions;
    /** The job directory of the phase stage, while it runs ahead. */
    private final JobDirectory ahead;

    private final Lock staging = new ReentrantLock();
    private Optional<Running> running = Optional.empty();

    Prefetcher(ActionDispatcher actions, DataLayout places) {
        this.actions = actions;
        this.ahead = new JobDirectory(places.data().resolve("stage-ahead"));
    }

    private record Running(String sha256, boolean stages, Thread thread) {}

    /** Starts fetching the artifact, and cancels the prefetch of any other. */
    synchronized void begin(ArtifactRef artifact, StepContext context) {
        start(artifact, false, () -> fetch(artifact, context));
    }

    /** Starts the phase stage, which the rollout repeats with what is then already on the node. */
    synchronized void stage(PhaseSpec phase, StepContext context) {
        start(context.artifact().orElseThrow(), true, () -> runStage(phase, context));
    }

    private void start(ArtifactRef artifact, boolean stages, Runnable work) {
        boolean underWay = running.filter(r -> r.sha256().equals(artifact.sha256()))
                .filter(r -> r.stages() || !stages)
                .filter(r -> r.thread().isAlive())
                .isPresent();
        if (underWay) {
            return;
        }
        stop();
        Thread thread = DaemonThreads.thread("prefetch", work);
        running = Optional.of(new Running(artifact.sha256(), stages, thread));
        thread.start();
    }

    /** Cancels a prefetch that the step about to start does not need. No staging runs when this returns. */
    void yieldTo(Optional<ArtifactRef> artifact) throws IOException, InterruptedException {
        synchronized (this) {
            Optional<String> needed = artifact.map(ArtifactRef::sha256);
            if (running.filter(r -> r.stages() || !needed.equals(Optional.of(r.sha256())))
                    .isPresent()) {
                stop();
            }
        }
        staging.lockInterruptibly();
        try {
            discardStaging();
        } finally {
            staging.unlock();
        }
    }

    synchronized void stop() {
        running.ifPresent(r -> r.thread().interrupt());
        running = Optional.empty();
    }

    private void runStage(PhaseSpec phase, StepContext context) {
        String release = context.values().asMap().get(Values.RELEASE_VERSION);
        try {
            staging.lockInterruptibly();
            try {
                discardStaging();
                StepResult result = new StageRunner().run(phase, context, ahead.path(), progress -> {});
                if (result.getOutcome() == StepOutcome.STEP_OUTCOME_DONE) {
                    LOG.info("staged release {} ahead of its window", release);
                } else {
                    LOG.warn("cannot stage release {} ahead of its window: {}", release, result.getMessage());
                }
            } finally {
                staging.unlock();
            }
        } catch (IOException | InterruptedException e) {
            LOG.info("release {} was not staged; its rollout will stage it", release);
        }
    }

    /** A command outlives an interruption, and even the agent. */
    private void discardStaging() throws IOException, InterruptedException {
        if (ahead.exists()) {
            ahead.endCommand(GRACE);
        }
        FileTrees.delete(ahead.path());
    }

    private void fetch(ArtifactRef artifact, StepContext context) {
        try {
            ActionTask task = new ActionTask(
                    context, context.places().artifacts(), Deadline.in(LIMIT, context.clock()), output -> {});
            actions.prepare(task);
            LOG.info("prefetched {}", artifact.fileName());
        } catch (ActionFailure | IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                LOG.info("{} was not prefetched; its rollout will fetch it", artifact.fileName());
                return;
            }
            LOG.warn("cannot prefetch {}: {}", artifact.fileName(), e.getMessage());
        } catch (InterruptedException e) {
            LOG.info("{} was not prefetched; its rollout will fetch it", artifact.fileName());
        }
    }
}
