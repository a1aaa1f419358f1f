package dev.rota.coordinator.runtime.agents;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Observe;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Requests fresh observations from groups of nodes. Confined to the event loop, except that responses may arrive on any
 * thread; only the last of a round wakes the loop.
 */
public final class ObservationRounds {
    /** A node that has not answered by then counts as silent in the round. */
    public static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(12);

    /** A survey runs more commands, but must end before the command line's default time-out of 30 seconds. */
    private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(25);

    private final AgentLinks links;
    private final ScheduledExecutorService loop;
    private final Executor later;
    private final UnaryOperator<String> revision;
    private final Map<Long, Round> open = new ConcurrentHashMap<>();
    private long lastRequest;

    /** {@code later} has the loop do something, from any thread; {@code revision} gives the recipe digest for a node's cluster. */
    public ObservationRounds(
            AgentLinks links, ScheduledExecutorService loop, Executor later, UnaryOperator<String> revision) {
        this.revision = revision;
        this.links = links;
        this.loop = loop;
        this.later = later;
    }

    private static final class Round {
        private final Set<String> waiting = ConcurrentHashMap.newKeySet();
        private final Map<String, NodeObservation> view = new ConcurrentHashMap<>();
        private final Consumer<SortedMap<String, NodeObservation>> done;
        private final ScheduledFuture<?> timeout;

        Round(Collection<String> nodes, Consumer<SortedMap<String, NodeObservation>> done, ScheduledFuture<?> timeout) {
            this.waiting.addAll(nodes);
            this.done = done;
            this.timeout = timeout;
        }

        /** Answers whether nobody is waited for any more; may say so twice when two threads ask at once. */
        boolean without(String node) {
            return waiting.remove(node) && waiting.isEmpty();
        }
    }

    /** Asks the nodes what is asked before a plan is made: also which of them leads the others, and how they are installed. */
    void survey(Collection<String> nodes, Observe also, Consumer<SortedMap<String, NodeObservation>> done) {
        start(
                nodes,
                also.toBuilder().setMaster(true).setVoters(true).setSurvey(true).setSmoke(true),
                "",
                done);
    }

    /** Asks the nodes; {@code done} gets the answers of those that answered in time, on the loop's thread. */
    public void start(Collection<String> nodes, boolean replicas, Consumer<SortedMap<String, NodeObservation>> done) {
        start(nodes, Observe.newBuilder().setReplicas(replicas).setMaster(true), "", done);
    }

    /** The same with further questions. The node {@code stopping}, unless that is empty, is also asked whether it may be stopped. */
    public void start(
            Collection<String> nodes,
            Observe.Builder what,
            String stopping,
            Consumer<SortedMap<String, NodeObservation>> done) {
        long id = ++lastRequest;
        nodes.stream().findFirst().map(revision).ifPresent(what::setRecipeDigest);
        CoordinatorMessage ask = CoordinatorMessage.newBuilder()
                .setObserve(what.setRequestId(id))
                .build();
        Duration limit = what.getSurvey() || what.getSmoke() ? SURVEY_TIMEOUT : ANSWER_TIMEOUT;
        ScheduledFuture<?> timeout = loop.schedule(() -> finish(id), limit.toMillis(), TimeUnit.MILLISECONDS);
        Round round = new Round(nodes, done, timeout);
        open.put(id, round);
        boolean last = nodes.isEmpty();
        for (String node : nodes) {
            CoordinatorMessage own = node.equals(stopping)
                    ? ask.toBuilder()
                            .setObserve(ask.getObserve().toBuilder().setOkToStop(true))
                            .build()
                    : ask;
            last |= !links.send(node, own) && round.without(node);
        }
        if (last) {
            finish(id);
        }
    }

    /** An observation came in answer to a request; on any thread. */
    public void answered(long requestId, NodeObservation o) {
        Round round = open.get(requestId);
        if (round != null && round.waiting.contains(o.node())) {
            round.view.put(o.node(), o);
            if (round.without(o.node())) {
                later.execute(() -> finish(requestId));
            }
        }
    }

    /** The agent has gone; it will not answer. */
    public void gone(String node) {
        open.forEach((id, round) -> {
            if (round.without(node)) {
                finish(id);
            }
        });
    }

    private void finish(long id) {
        Round round = open.remove(id);
        if (round != null) {
            round.timeout.cancel(false);
            round.done.accept(new TreeMap<>(round.view));
        }
    }
}
