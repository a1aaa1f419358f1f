package dev.rota.agent.job.rehearsal;

import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.JobManager;
import dev.rota.agent.job.store.TermStore;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.CancelRehearsal;
import dev.rota.wire.agent.v1.RehearsalProgress;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the coordinator's rehearsals, one at a time, and keeps the newest results in memory for repeated requests. */
public final class RehearsalManager {
    private static final Logger LOG = LoggerFactory.getLogger(RehearsalManager.class);
    private static final int KEPT = 8;

    private final JobManager jobs;
    private final TermStore terms;
    private final RehearsalSettings settings;
    private final Consumer<AgentMessage> sender;
    private final Deque<RehearsalResult> results = new ArrayDeque<>();
    private @Nullable Running running;

    private final class Running implements RehearsalListener {
        private final String id;
        private final RehearsalRun run;
        private volatile RehearsalProgress last;

        Running(Rehearse order) {
            ContextFactory contexts = jobs.subjects().of(order.getRecipe(), order.getRecipeDigest());
            this.id = order.getId();
            this.last = RehearsalProgress.newBuilder()
                    .setId(id)
                    .setStage(Stage.STAGE.label())
                    .build();
            this.run = new RehearsalRun(order, contexts, contexts.source(), settings, this);
        }

        @Override
        public void progress(RehearsalProgress progress) {
            last = progress;
            sender.accept(
                    AgentMessage.newBuilder().setRehearsalProgress(progress).build());
        }

        void repeat() {
            sender.accept(AgentMessage.newBuilder().setRehearsalProgress(last).build());
        }
    }

    /**
     * Deletes what earlier agent processes have left, in the background.
     *
     * @param sender must not block; it may drop messages while there is no connection
     */
    public RehearsalManager(
            JobManager jobs, TermStore terms, RehearsalSettings settings, Consumer<AgentMessage> sender) {
        this.jobs = jobs;
        this.terms = terms;
        this.settings = settings;
        this.sender = sender;
        Path parent = Scratch.parent(settings, jobs.subjects().product().places());
        if (Files.isDirectory(parent)) {
            DaemonThreads.start("rehearsal-sweep", () -> Scratch.sweep(parent));
        }
    }

    /** Starts a rehearsal, refuses it, or repeats what is known about it. */
    public synchronized void rehearse(Rehearse order) throws IOException {
        String id = order.getId();
        if (!terms.admit(order.getTerm())) {
            send(result(
                    id,
                    RehearsalFailure.refused(
                            StepCode.STALE_TERM.name(),
                            "term " + order.getTerm() + " is stale: this agent has seen term " + terms.highest())));
        } else if (running != null && running.id.equals(id)) {
            running.repeat();
        } else if (known(id).isPresent()) {
            known(id).ifPresent(this::send);
        } else if (order.getResend()) {
            record(lost(id));
        } else if (running != null || jobs.busy()) {
            String other = running != null ? "rehearsal " + running.id : "a step of a rollout";
            record(result(id, RehearsalFailure.refused(StepCode.BUSY.name(), other + " is running on this node")));
        } else {
            LOG.info("accepted rehearsal {}, term {}", id, order.getTerm());
            Running started = new Running(order);
            running = started;
            started.repeat();
            DaemonThreads.start("rehearsal", () -> ended(started.run.run()));
        }
    }

    /** Ends a rehearsal. Its result follows when the copy has been removed. */
    public synchronized void cancel(CancelRehearsal order) throws IOException {
        if (!terms.admit(order.getTerm())) {
            LOG.warn("ignored the cancellation of rehearsal {}: term {} is stale", order.getId(), order.getTerm());
        } else if (running != null && running.id.equals(order.getId())) {
            interrupt("the rehearsal was cancelled");
        } else {
            known(order.getId()).ifPresentOrElse(this::send, () -> record(lost(order.getId())));
        }
    }

    /** Ends the running rehearsal, if there is one, without waiting for it. */
    public synchronized void interrupt(String why) {
        if (running != null) {
            running.run.abort(RehearsalFailure.interrupted(RehearsalFailure.CANCELLED, why));
        }
    }

    /** Repeats the newest result and the progress on a new connection. */
    public synchronized void resend() {
        Optional.ofNullable(results.peekLast()).ifPresent(this::send);
        if (running != null) {
            running.repeat();
        }
    }

    private synchronized void ended(RehearsalResult result) {
        running = null;
        record(result);
    }

    private Optional<RehearsalResult> known(String id) {
        return results.stream().filter(result -> result.getId().equals(id)).findAny();
    }

    private void record(RehearsalResult result) {
        LOG.info("rehearsal {}: {} {} {}", result.getId(), result.getOutcome(), result.getCode(), result.getMessage());
        results.addLast(result);
        if (results.size() > KEPT) {
            results.removeFirst();
        }
        send(result);
    }

    private void send(RehearsalResult result) {
        sender.accept(AgentMessage.newBuilder().setRehearsalResult(result).build());
    }

    private static RehearsalResult lost(String id) {
        return result(
                id,
                RehearsalFailure.interrupted(
                        RehearsalFailure.LOST, "the agent does not know this rehearsal; it may have been restarted"));
    }

    private static RehearsalResult result(String id, RehearsalFailure failure) {
        return failure.into(RehearsalResult.newBuilder().setId(id)).build();
    }
}
