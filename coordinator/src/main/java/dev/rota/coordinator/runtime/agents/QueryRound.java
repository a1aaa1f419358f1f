package dev.rota.coordinator.runtime.agents;

import dev.rota.coordinator.port.AgentLinks;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/**
 * One query to several agents, complete when each has responded, disconnected or timed out.
 *
 * @param <A> the kind of answer
 */
final class QueryRound<A> {
    private final TreeSet<String> waiting;
    private final SortedMap<String, A> answers = new TreeMap<>();
    private final CompletableFuture<SortedMap<String, A>> done = new CompletableFuture<>();

    private QueryRound(Collection<String> nodes) {
        this.waiting = new TreeSet<>(nodes);
    }

    private synchronized void answered(String node, A answer) {
        if (waiting.remove(node)) {
            answers.put(node, answer);
        }
        finishIfComplete();
    }

    private synchronized void without(Collection<String> nodes) {
        waiting.removeAll(nodes);
        finishIfComplete();
    }

    private void finishIfComplete() {
        if (waiting.isEmpty()) {
            finish();
        }
    }

    private synchronized void finish() {
        done.complete(new TreeMap<>(answers));
    }

    /**
     * All open rounds of one kind. Thread-safe.
     *
     * @param <A> the kind of answer
     */
    static final class Table<A> {
        private final AgentLinks links;
        private final ScheduledExecutorService timers;
        private final Duration patience;
        private final AtomicLong lastRequest = new AtomicLong();
        private final Map<Long, QueryRound<A>> open = new ConcurrentHashMap<>();

        /** {@code patience} is the default timeout of a round. */
        Table(AgentLinks links, ScheduledExecutorService timers, Duration patience) {
            this.links = links;
            this.timers = timers;
            this.patience = patience;
        }

        /**
         * Queries the nodes and returns the responses that arrive in time, by node. {@code question} builds the message for a request id.
         */
        CompletableFuture<SortedMap<String, A>> ask(
                Collection<String> nodes, LongFunction<CoordinatorMessage> question) {
            return ask(nodes, patience, question);
        }

        /** Queries the nodes with the timeout {@code limit}. */
        CompletableFuture<SortedMap<String, A>> ask(
                Collection<String> nodes, Duration limit, LongFunction<CoordinatorMessage> question) {
            long id = lastRequest.incrementAndGet();
            QueryRound<A> round = new QueryRound<>(nodes);
            open.put(id, round);
            ScheduledFuture<?> timer = timers.schedule(round::finish, limit.toMillis(), TimeUnit.MILLISECONDS);
            CoordinatorMessage message = question.apply(id);
            TreeSet<String> silent = new TreeSet<>(nodes);
            silent.removeIf(node -> links.send(node, message));
            round.without(silent);
            return round.done.whenComplete((answers, failure) -> {
                timer.cancel(false);
                open.remove(id);
            });
        }

        void answered(String node, long requestId, A answer) {
            QueryRound<A> round = open.get(requestId);
            if (round != null) {
                round.answered(node, answer);
            }
        }

        void gone(String node) {
            open.values().forEach(round -> round.without(List.of(node)));
        }
    }
}
