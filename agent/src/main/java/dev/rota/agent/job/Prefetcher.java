package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads and unpacks artifacts ahead of their step, one at a time. After a failure or interruption, the step resumes
 * the partial download.
 */
final class Prefetcher {
    private static final Logger LOG = LoggerFactory.getLogger(Prefetcher.class);
    private static final Duration LIMIT = Duration.ofHours(1);

    private final ActionDispatcher actions;
    private Optional<Running> running = Optional.empty();

    Prefetcher(ActionDispatcher actions) {
        this.actions = actions;
    }

    private record Running(String sha256, Thread thread) {}

    /** Starts fetching the artifact, and cancels the prefetch of any other. */
    synchronized void begin(ArtifactRef artifact, StepContext context) {
        if (running.filter(
                        r -> r.sha256().equals(artifact.sha256()) && r.thread().isAlive())
                .isPresent()) {
            return;
        }
        stop();
        Thread thread = new Thread(() -> fetch(artifact, context), "prefetch");
        thread.setDaemon(true);
        running = Optional.of(new Running(artifact.sha256(), thread));
        thread.start();
    }

    /** Cancels a prefetch that the step about to start does not need. */
    synchronized void yieldTo(Optional<ArtifactRef> artifact) {
        if (running.filter(r -> !artifact.map(ArtifactRef::sha256).equals(Optional.of(r.sha256())))
                .isPresent()) {
            stop();
        }
    }

    synchronized void stop() {
        running.ifPresent(r -> r.thread().interrupt());
        running = Optional.empty();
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
