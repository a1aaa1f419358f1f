package dev.rota.coordinator.runtime.quorum;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.NotLeaderException;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes reads linearizable. Reads that arrive during a barrier round share the next one. Thread-safe. */
public final class ReadBarrier {
    private static final Logger LOG = LoggerFactory.getLogger(ReadBarrier.class);

    /** The timeout for a caller. The round itself may still complete later. */
    public static final Duration LIMIT = Duration.ofSeconds(10);

    private final Journal journal;
    private final CoordinatorMembers members;
    private @Nullable CompletableFuture<Void> waiting;
    private boolean inProgress;

    public ReadBarrier(Journal journal, CoordinatorMembers members) {
        this.journal = journal;
        this.members = members;
    }

    /**
     * Completes once the state may be read. Fails with a {@link Refusal} if this member does not lead or no majority confirms that it does.
     *
     * <p>If the journal rejects a round outright, for example because its disk is full, the leadership is not in doubt. The read is then
     * allowed, because the leader's state is the operator's only remaining information.
     */
    public CompletableFuture<Void> fresh() {
        if (!members.leads()) {
            return CompletableFuture.failedFuture(members.notLeader());
        }
        CompletableFuture<Void> mine;
        synchronized (this) {
            if (waiting == null) {
                waiting = new CompletableFuture<>();
            }
            mine = waiting;
            if (inProgress) {
                return mine;
            }
            inProgress = true;
            waiting = null;
        }
        round(mine);
        return mine;
    }

    private void round(CompletableFuture<Void> answer) {
        CompletableFuture<Void> barrier =
                journal.barrier().<Void>thenApply(done -> null).toCompletableFuture();
        var unused = barrier.orTimeout(LIMIT.toMillis(), TimeUnit.MILLISECONDS).whenComplete((done, failure) -> {
            CompletableFuture<Void> next;
            synchronized (this) {
                next = waiting;
                waiting = null;
                inProgress = next != null;
            }
            complete(answer, failure);
            if (next != null) {
                round(next);
            }
        });
    }

    private void complete(CompletableFuture<Void> answer, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException c && c.getCause() != null ? c.getCause() : failure;
        if (cause == null) {
            answer.complete(null);
        } else if (cause instanceof NotLeaderException e) {
            answer.completeExceptionally(members.notLeader(e));
        } else if (cause instanceof JournalException e && !e.outcomeUnknown() && members.leads()) {
            LOG.warn("a read was not confirmed by a majority: {}", e.getMessage());
            answer.complete(null);
        } else {
            answer.completeExceptionally(new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    RefusalCode.NO_MAJORITY,
                    "no majority of the coordinators confirms that this one is the leader: "
                            + (cause instanceof TimeoutException
                                    ? "no response within " + LIMIT.toSeconds() + " s"
                                    : cause.getMessage())));
        }
    }
}
