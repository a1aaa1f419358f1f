package dev.rota.coordinator.runtime.dispatch;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Confirms leadership before dispatching to a newly connected agent. That agent may not know the latest term, so it
 * could not fence a deposed leader that resumes after a pause. Confined to the event loop.
 */
public final class LeadershipBarrier {
    private final Supplier<CompletionStage<Void>> barrier;
    private final Consumer<Runnable> post;
    private final Map<String, Long> unsure = new HashMap<>();
    private long connections;
    private boolean asking;

    /** {@code barrier} is the journal's read barrier. {@code post} runs a task on the loop. */
    public LeadershipBarrier(Supplier<CompletionStage<Void>> barrier, Consumer<Runnable> post) {
        this.barrier = barrier;
        this.post = post;
    }

    /** Requires a new confirmation for an agent that has connected or reconnected. */
    void connected(String node) {
        unsure.put(node, ++connections);
    }

    /**
     * Whether commands may be sent to the agent. If not, starts confirming the leadership. The next call retries a failed confirmation.
     *
     * @param then runs once the confirmation has cleared more agents
     */
    boolean given(String node, Runnable then) {
        if (unsure.containsKey(node) && !asking) {
            ask(then);
        }
        return !unsure.containsKey(node);
    }

    private void ask(Runnable then) {
        Map<String, Long> asked = Map.copyOf(unsure);
        CompletableFuture<Void> confirmed = barrier.get().toCompletableFuture();
        if (confirmed.isDone()) {
            answered(asked, !confirmed.isCompletedExceptionally());
            return;
        }
        asking = true;
        var unused = confirmed.whenComplete((done, failure) -> post.accept(() -> {
            asking = false;
            answered(asked, failure == null);
            if (failure == null) {
                then.run();
            }
        }));
    }

    private void answered(Map<String, Long> asked, boolean leads) {
        if (leads) {
            asked.forEach((node, connection) -> unsure.remove(node, connection));
        }
    }
}
