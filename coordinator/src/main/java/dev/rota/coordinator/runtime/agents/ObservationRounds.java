package dev.rota.coordinator.runtime.agents;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Observe;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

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
    private final Supplier<Inventory> inventory;
    private final Function<String, Optional<String>> verified;
    private final Map<Long, Round> open = new ConcurrentHashMap<>();
    private volatile Roles known = new Roles(new Inventory(List.of()), Map.of());
    private long lastRequest;
    private Consumer<SortedMap<String, NodeObservation>> smokeListener = view -> {};

    private record Roles(Inventory inventory, Map<String, String> byNode) {}

    /** {@code later} posts a task to the loop from any thread. {@code revision} supplies the recipe digest for a node's cluster, and
     * {@code verified} a node's {@code Observe.verified_rollout}. */
    public ObservationRounds(
            AgentLinks links,
            ScheduledExecutorService loop,
            Executor later,
            UnaryOperator<String> revision,
            Supplier<Inventory> inventory,
            Function<String, Optional<String>> verified) {
        this.verified = verified;
        this.inventory = inventory;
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

        /** Stops waiting for a node and returns whether it was the last. Two concurrent calls may both return true. */
        boolean without(String node) {
            return waiting.remove(node) && waiting.isEmpty();
        }
    }

    /** Surveys the nodes for planning, which includes the master and how each node is installed. */
    void survey(Collection<String> nodes, Observe also, Consumer<SortedMap<String, NodeObservation>> done) {
        start(
                nodes,
                also.toBuilder().setMaster(true).setVoters(true).setSurvey(true).setSmoke(true),
                Set.of(),
                done);
    }

    /** Observes the nodes. {@code done} runs on the loop with the responses that arrived in time. */
    public void start(Collection<String> nodes, boolean replicas, Consumer<SortedMap<String, NodeObservation>> done) {
        start(nodes, Observe.newBuilder().setReplicas(replicas).setMaster(true), Set.of(), done);
    }

    /** Observes the nodes with the queries in {@code what}; smoke tests include the census. The nodes {@code stopping} are also asked whether they may stop. */
    public void start(
            Collection<String> nodes,
            Observe.Builder what,
            Set<String> stopping,
            Consumer<SortedMap<String, NodeObservation>> done) {
        ask(nodes, what.setCensus(what.getCensus() || what.getSmoke()), stopping, done);
    }

    /** Runs the smoke tests without the census, which only a rollout can compare. */
    public void retest(Collection<String> nodes, Consumer<SortedMap<String, NodeObservation>> done) {
        ask(nodes, Observe.newBuilder().setSmoke(true), Set.of(), done);
    }

    /** Sets what sees the responses of every round with smoke tests. */
    public void onSmokeTests(Consumer<SortedMap<String, NodeObservation>> listener) {
        smokeListener = listener;
    }

    private void ask(
            Collection<String> nodes,
            Observe.Builder what,
            Set<String> stopping,
            Consumer<SortedMap<String, NodeObservation>> done) {
        long id = ++lastRequest;
        nodes.stream().findFirst().map(revision).ifPresent(what::setRecipeDigest);
        CoordinatorMessage ask = CoordinatorMessage.newBuilder()
                .setObserve(what.setRequestId(id))
                .build();
        Duration limit = what.getSurvey() || what.getCensus() || what.getSmoke()
                ? SURVEY_TIMEOUT.plusMinutes(what.getExtraMinutes())
                : ANSWER_TIMEOUT;
        ScheduledFuture<?> timeout = loop.schedule(() -> finish(id), limit.toMillis(), TimeUnit.MILLISECONDS);
        Round round = new Round(nodes, what.getSmoke() ? done.andThen(smokeListener) : done, timeout);
        open.put(id, round);
        boolean last = nodes.isEmpty();
        Map<String, String> roles = roles();
        for (String node : nodes) {
            CoordinatorMessage own = stopping.contains(node) || roles.containsKey(node)
                    ? ask.toBuilder()
                            .setObserve(ask.getObserve().toBuilder()
                                    .setOkToStop(what.getOkToStop() || stopping.contains(node))
                                    .setRole(roles.getOrDefault(node, "")))
                            .build()
                    : ask;
            Optional<String> rollout =
                    what.getSurvey() || what.getConfiguration() ? verified.apply(node) : Optional.empty();
            if (rollout.isPresent()) {
                own = own.toBuilder()
                        .setObserve(own.getObserve().toBuilder().setVerifiedRollout(rollout.get()))
                        .build();
            }
            last |= !links.send(node, own) && round.without(node);
        }
        if (last) {
            finish(id);
        }
    }

    private Map<String, String> roles() {
        Inventory now = inventory.get();
        Roles last = known;
        if (!last.inventory().equals(now)) {
            last = new Roles(
                    now,
                    now.clusters().stream()
                            .flatMap(c -> c.nodes().stream())
                            .filter(n -> !n.role().isEmpty())
                            .collect(Collectors.toMap(Inventory.Node::name, Inventory.Node::role)));
            known = last;
        }
        return last.byNode();
    }

    /** Tells an agent its role in the inventory, if it has reported another. Thread-safe. */
    public void assignRole(String node, String reported) {
        if (!roles().getOrDefault(node, reported).equals(reported)) {
            later.execute(() -> start(List.of(node), false, view -> {}));
        }
    }

    /** Records the response to a request. Thread-safe. */
    public void answered(long requestId, NodeObservation o) {
        Round round = open.get(requestId);
        if (round != null && round.waiting.contains(o.node())) {
            round.view.put(o.node(), o);
            if (round.without(o.node())) {
                later.execute(() -> finish(requestId));
            }
        }
    }

    /** Stops waiting for an agent that has disconnected. */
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
