package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RolloutNumbers;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.StepHistory;
import dev.rota.wire.agent.v1.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks which steps each agent has, from its greeting and from what it was sent since. {@link #greeted} is thread-safe; the rest is
 * confined to the event loop.
 */
final class AgentJobs {
    /** Phases that change data which other nodes may share. */
    private static final Set<String> SHARED_DATA = Stream.of(
                    Phase.MIGRATE, Phase.RESTORE, Phase.EXPAND, Phase.CONTRACT, Phase.FINALIZE)
            .map(Phase::label)
            .collect(Collectors.toUnmodifiableSet());

    /** The time allowed for an agent's retained results, which it sends as soon as it is welcomed. */
    private static final Duration RESULTS_ARRIVE = Duration.ofSeconds(5);

    private final Map<String, Connection> connections = new ConcurrentHashMap<>();
    /** The steps that this leader has sent or an earlier one may have, by rollout. */
    private final Map<String, Set<StepKey>> offered = new HashMap<>();

    /**
     * An agent's latest connection.
     *
     * @param emptied the latest time at which its job directory may have been lost
     * @param sent on this connection
     * @param unanswered the steps for which it has not sent a result on this connection
     */
    private record Connection(Hello hello, Instant at, Instant emptied, Set<StepId> sent, Set<StepId> unanswered) {
        boolean has(StepKey key) {
            StepId id = StepCodec.id(key);
            return sent.contains(id)
                    || hello.getOpenStepsList().contains(id)
                    || hello.getHistory().getStepsList().stream()
                            .anyMatch(step -> step.getId().equals(id));
        }

        boolean acknowledged(StepKey key) {
            StepId id = StepCodec.id(key);
            return has(key) && !sent.contains(id) && !hello.getOpenStepsList().contains(id);
        }
    }

    /** Must be called before anything can be sent on the connection. */
    void greeted(String node, Hello hello, Instant now) {
        Connection before = connections.get(node);
        Instant emptied = before == null ? Instant.MIN : before.emptied();
        // A data directory that has seen no term was never connected.
        boolean fresh = (hello.getHighestTerm() == 0 && !hello.getInstance().isEmpty())
                || (before != null && !before.hello().getInstance().equals(hello.getInstance()));
        if (fresh) {
            emptied = now;
        } else if (hello.getHistory().hasEmptyForMs()) {
            Instant reported =
                    now.minusMillis(Integer.toUnsignedLong(hello.getHistory().getEmptyForMs()));
            emptied = reported.isAfter(emptied) ? reported : emptied;
        }
        connections.put(
                node, new Connection(hello, now, emptied, new HashSet<>(), new HashSet<>(hello.getOpenStepsList())));
    }

    /** The steps that are in progress when a leader first sees a rollout may have been sent before. */
    void track(RolloutState rollout) {
        if (!rollout.status().ended()) {
            offered.computeIfAbsent(
                    rollout.id(),
                    id -> rollout.nodes().entrySet().stream()
                            .flatMap(e -> e.getValue() instanceof NodeState.Working w
                                    ? Stream.of(new StepKey(id, e.getKey(), w.phase(), w.attempt()))
                                    : Stream.empty())
                            .collect(Collectors.toCollection(HashSet::new)));
        } else if (offered.remove(rollout.id()) != null) {
            connections
                    .values()
                    .forEach(c -> c.sent().removeIf(id -> id.getRolloutId().equals(rollout.id())));
        }
    }

    void sent(Effect.RunStep step) {
        offered.computeIfAbsent(step.key().rolloutId(), id -> new HashSet<>()).add(step.key());
        connection(step.executor()).ifPresent(c -> {
            c.sent().add(StepCodec.id(step.key()));
            c.unanswered().add(StepCodec.id(step.key()));
        });
    }

    void answered(String node, StepId step) {
        connection(node).ifPresent(c -> c.unanswered().remove(step));
    }

    /** Passes each unanswered step with its agent. The wait of a phase that changes shared data may cover work in the background, and is left out. */
    void forEachEndable(BiConsumer<String, StepId> action) {
        connections.forEach((agent, c) -> c.unanswered().stream()
                .filter(id -> !SHARED_DATA.contains(id.getPhase()))
                .forEach(id -> action.accept(agent, id)));
    }

    /** Forgets the offered steps, because another leader may send steps from now on. */
    void forgetRollouts() {
        offered.clear();
    }

    /**
     * Whether the step may have reached a job directory that the agent no longer has. The directory is intact if it still holds the step
     * that the agent finished before. That needs neither a clock nor the memory of a leader, so only a first step relies on those.
     */
    boolean lost(RolloutState rollout, Effect.RunStep step) {
        Connection c = connections.get(step.executor());
        if (c == null
                || !offered(step.key())
                || c.has(step.key())
                || !(rollout.node(step.key().node()) instanceof NodeState.Working w)) {
            return false;
        }
        StepHistory history = c.hello().getHistory();
        boolean listsSteps = c.hello().hasHistory() && history.getHighestRollout() <= RolloutNumbers.of(rollout.id());
        Optional<StepRecord> previous = rollout.history().stream()
                .filter(r -> r.gate().isEmpty() && r.executor().equals(step.executor()))
                .filter(r -> !r.unknown() && r.outcome() != StepReport.Outcome.REFUSED)
                .filter(r -> !r.finishedAt().isAfter(w.since()))
                .reduce((earlier, later) -> later);
        return (listsSteps && previous.isPresent())
                ? !c.has(previous.get().key(rollout.id()))
                : c.emptied().isAfter(w.since());
    }

    /** Whether a connected agent has a step of the node whose outcome is unknown. Its result decides what the node needs next. */
    boolean awaitsLateResult(RolloutState rollout, String node, Predicate<String> connected) {
        return UnknownSteps.open(rollout, node).stream()
                .anyMatch(r -> connected.test(r.executor()) && has(r.executor(), r.key(rollout.id())));
    }

    /**
     * Describes such a step whose result will never come, because a leader has acknowledged it. Only a journal that was restored lacks an
     * acknowledged result.
     */
    Optional<String> forgottenResult(RolloutState rollout, String node) {
        return UnknownSteps.open(rollout, node).stream()
                .filter(r -> connection(r.executor())
                        .filter(c -> c.acknowledged(r.key(rollout.id())))
                        .isPresent())
                .map(r -> "the agent of " + r.executor() + " has delivered the result of " + r.key(rollout.id())
                        + ", which is not in the journal")
                .findFirst();
    }

    boolean offered(StepKey step) {
        return offered.getOrDefault(step.rolloutId(), Set.of()).contains(step);
    }

    boolean has(String agent, StepKey step) {
        return connection(agent).filter(c -> c.has(step)).isPresent();
    }

    /**
     * A step of an ended rollout that may still be changing shared data.
     *
     * @param certain false while its result may be in transit
     */
    record Straggler(String agent, StepId step, boolean certain) {}

    Optional<Straggler> straggler(RolloutState rollout, Predicate<String> connected, Instant now) {
        for (String node : rollout.nodes().keySet()) {
            Connection c = connections.get(node);
            if (c == null) {
                continue;
            }
            for (StepId id : c.unanswered()) {
                if (!id.getRolloutId().equals(rollout.id())
                        && SHARED_DATA.contains(id.getPhase())
                        && connected.test(node)) {
                    return Optional.of(new Straggler(node, id, now.isAfter(c.at().plus(RESULTS_ARRIVE))));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Connection> connection(String node) {
        return Optional.ofNullable(connections.get(node));
    }
}
