package dev.rota.coordinator.service.stream;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.LeadershipListeners;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.loop.Watchers;
import dev.rota.coordinator.runtime.quorum.ReadBarrier;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Streams the committed state of a rollout or run to subscribers. A slow subscriber misses intermediate states and delays nobody. A stream
 * ends with its subject, or with a redirect when this coordinator loses the leadership. Thread-safe.
 */
public final class StateStreams {
    /** Each message holds the whole subject. One for every commit would take more CPU time than a rollout of quick steps. */
    private static final long SHORTEST_PAUSE_MS = 100;

    private static final long LONGEST_PAUSE_MS = 1000;

    /** A pause lasts this many times as long as the last message took to build. */
    private static final int PAUSE_FACTOR = 30;

    private final StateReader state;
    private final ReadBarrier reads;
    private final CoordinatorMembers members;
    private final Watchers watchers;
    private final LeadershipListeners handover;
    private final Executor executor;

    public StateStreams(
            StateReader state,
            ReadBarrier reads,
            CoordinatorMembers members,
            Watchers watchers,
            LeadershipListeners handover,
            Executor executor) {
        this.state = state;
        this.reads = reads;
        this.members = members;
        this.watchers = watchers;
        this.handover = handover;
        this.executor = executor;
    }

    /**
     * A kind of subject that can be streamed.
     *
     * @param <T> its state
     */
    public interface Followed<T> {
        /** The subject in the committed state; empty if it no longer exists. */
        Optional<T> now(CoordinatorState state, String id);

        boolean ended(T now);

        /** Whether a change of the rollout or run {@code changed} may affect the subject {@code id}. */
        boolean touchedBy(String id, String changed);
    }

    public static final Followed<RolloutState> ROLLOUT = new Followed<>() {
        @Override
        public Optional<RolloutState> now(CoordinatorState state, String id) {
            return state.rollout(id);
        }

        @Override
        public boolean ended(RolloutState now) {
            return now.status().ended();
        }

        @Override
        public boolean touchedBy(String id, String changed) {
            return id.equals(changed);
        }
    };

    /**
     * Starts a stream.
     *
     * @param subject resolves the id to follow, after the read barrier
     * @param send sends the updates and returns whether the stream is complete
     */
    public <T> Subscription start(
            Followed<T> followed, Futures.Refusable<String> subject, Predicate<T> send, Subscriber<?> subscriber) {
        Feed<T> feed = new Feed<>(followed, send, subscriber);
        AutoCloseable changes = watchers.watch(feed::changed);
        AutoCloseable losses = handover.onLoss(() -> feed.fail(members.notLeader()));
        var unused = feed.completion.whenComplete((done, failure) -> close(changes, losses));
        var unusedStart = reads.fresh()
                .thenApply(done -> Futures.unchecked(subject))
                .whenComplete((id, failure) -> {
                    if (failure == null) {
                        feed.id = id;
                        feed.wake();
                    } else {
                        feed.fail(failure);
                    }
                });
        return new Subscription(feed.completion, feed::wake);
    }

    private static void close(AutoCloseable... registrations) {

        for (AutoCloseable registration : registrations) {
            try {
                registration.close();
            } catch (Exception e) {
                throw new IllegalStateException("a watcher cannot be removed", e);
            }
        }
    }

    private final class Feed<T> {
        private final CompletableFuture<Void> completion = new CompletableFuture<>();
        private final AtomicBoolean scheduled = new AtomicBoolean();
        private final AtomicBoolean coalescing = new AtomicBoolean();
        private volatile long pauseMs = SHORTEST_PAUSE_MS;
        private volatile @Nullable String id;
        private volatile @Nullable Throwable failure;
        private final Followed<T> followed;
        private final Predicate<T> send;
        private final Subscriber<?> subscriber;

        Feed(Followed<T> followed, Predicate<T> send, Subscriber<?> subscriber) {
            this.followed = followed;
            this.send = send;
            this.subscriber = subscriber;
        }

        private void changed(String what) {
            String own = id;
            if (own == null || !followed.touchedBy(own, what)) {
                return;
            }
            if (followed.now(state.get(), own).map(followed::ended).orElse(true)) {
                wake();
            } else if (coalescing.compareAndSet(false, true)) {
                CompletableFuture.delayedExecutor(pauseMs, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> {
                            coalescing.set(false);
                            wake();
                        });
            }
        }

        private void fail(Throwable cause) {
            failure = cause;
            wake();
        }

        private void wake() {
            if (!completion.isDone() && scheduled.compareAndSet(false, true)) {
                executor.execute(this::deliver);
            }
        }

        private synchronized void deliver() {
            scheduled.set(false);
            Throwable end = failure;
            if (end != null) {
                completion.completeExceptionally(end);
            }
            String own = id;
            if (own == null || completion.isDone() || !subscriber.ready()) {
                return;
            }
            try {
                Optional<T> now = followed.now(state.get(), own);
                if (now.isPresent() && !timedSend(now.get())) {
                    wake();
                } else if (now.isEmpty() || followed.ended(now.get())) {
                    completion.complete(null);
                }
            } catch (RuntimeException e) {
                completion.completeExceptionally(e);
            }
        }

        private boolean timedSend(T now) {
            long start = System.nanoTime();
            boolean complete = send.test(now);
            long proportional = TimeUnit.NANOSECONDS.toMillis(PAUSE_FACTOR * (System.nanoTime() - start));
            pauseMs = Math.max(SHORTEST_PAUSE_MS, Math.min(LONGEST_PAUSE_MS, proportional));
            return complete;
        }
    }
}
