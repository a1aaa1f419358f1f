package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Measurements;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.coordinator.rollout.turn.ReloadRollbackCheck;
import dev.rota.coordinator.runtime.agents.AgentClock;
import dev.rota.coordinator.runtime.agents.LiveNodes;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.coordinator.runtime.loop.Watchers;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.ResultAck;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the step output that agents report and commits their step results. */
public final class StepResultReceiver {
    /**
     * The code with which an agent rejects a former leader's command. It is not the step's result: this leader may have started the same
     * step, whose result is still to come.
     */
    private static final String STALE_TERM = StepCode.STALE_TERM.name();

    private static final Logger LOG = LoggerFactory.getLogger(StepResultReceiver.class);

    private final LiveNodes nodes;
    private final Replica replica;
    private final AgentLinks links;
    private final StepLogs logs;
    private final Watchers watchers;
    private final Clock clock;
    private final Changes changes;
    private final Consumer<Runnable> post;
    private final HostSteps hosts = new HostSteps();
    private volatile Measurements measurements = Measurements.NONE;

    public StepResultReceiver(
            LiveNodes nodes,
            Replica replica,
            AgentLinks links,
            StepLogs logs,
            Watchers watchers,
            Clock clock,
            Changes changes,
            Consumer<Runnable> post) {
        this.nodes = nodes;
        this.replica = replica;
        this.links = links;
        this.logs = logs;
        this.watchers = watchers;
        this.clock = clock;
        this.changes = changes;
        this.post = post;
    }

    public interface Changes {
        /** Proposes an event of a rollout, and runs {@code then} once it is committed. */
        boolean change(String rolloutId, Event event, Runnable then);
    }

    /** Reports each committed result from now on. Thread-safe. */
    public void measure(Measurements to) {
        measurements = to;
    }

    /** Stores the output of a running step. Thread-safe. */
    public void progress(String node, StepProgress p) {
        StepKey key = StepCodec.key(p.getId());
        boolean expected = !p.getOutput().isEmpty()
                && replica.state()
                        .rollout(key.rolloutId())
                        .filter(s -> s.nodes().get(key.node()) instanceof NodeState.Working w
                                && (w.executor().equals(node) || agents(s, key).contains(node)))
                        .isPresent();
        if (expected) {
            logs.append(key, clock.now(), p.getOutput());
        }
        if (nodes.progressed(node, p) || expected) {
            watchers.changed(key.rolloutId());
        }
    }

    /** Commits an agent's result, or discards it if it is obsolete. In both cases the agent may forget it. Call it on the loop. */
    public void report(String node, StepResult r) {
        if (!replica.leader() || r.getCode().equals(STALE_TERM)) {
            return;
        }
        StepKey key = StepCodec.key(r.getId());
        Optional<CoordinatorState> tip = replica.tip();
        Optional<RolloutState> waiting = tip.flatMap(t -> awaiting(t, node, key, r));
        if (waiting.isPresent()) {
            RolloutState s = waiting.get();
            boolean late = UnknownSteps.find(s, key).isPresent();
            hosts.collect(agents(s, key), node, r, late).ifPresent(whole -> accept(s, node, key, whole));
        } else if (tip.isEmpty() || awaiting(replica.state(), node, key, r).isPresent()) {
            reportAfter(replica.quiet(), node, r);
        } else {
            LOG.debug(
                    "ignored result of step {} from {}, token {}: not awaited",
                    LogText.oneLine(key),
                    node,
                    LogText.oneLine(r.getToken()));
            acknowledge(node, r);
        }
    }

    /** The rollout that waits for exactly this result. */
    private static Optional<RolloutState> awaiting(CoordinatorState state, String node, StepKey key, StepResult r) {
        return state.rollout(key.rolloutId())
                .filter(s -> !s.status().ended())
                .filter(s -> agents(s, key).contains(node))
                .filter(s -> r.getToken().isEmpty()
                        || ExecutionTokens.recorded(s, key).equals(Optional.of(r.getToken())));
    }

    private static List<String> agents(RolloutState s, StepKey key) {
        return executor(s, key).stream()
                .flatMap(own -> Stream.concat(
                        Stream.of(own), HostSteps.neighbours(s, key).stream().map(Neighbour::node)))
                .toList();
    }

    /** The agent from which a result is expected, in time or late. */
    private static Optional<String> executor(RolloutState s, StepKey key) {
        return s.nodes().get(key.node()) instanceof NodeState.Working w
                        && w.phase() == key.phase()
                        && w.attempt() == key.attempt()
                ? Optional.of(w.executor())
                : UnknownSteps.find(s, key).map(StepRecord::executor);
    }

    private void accept(RolloutState rollout, String node, StepKey key, StepResult r) {
        AgentClock agentClock = nodes.clockOf(node);
        boolean clockKnown = agentClock.sampled().isDone();
        Instant started = TimeCodec.instant(r.getStartedAt());
        boolean predatesStep = r.getToken().isEmpty()
                && started.isAfter(Instant.EPOCH)
                && ExecutionTokens.recorded(rollout, key)
                        .flatMap(ExecutionTokens::decidedAt)
                        .filter(decided -> agentClock.isBefore(started, decided))
                        .isPresent();
        if (predatesStep && !clockKnown) {
            // The agent's clock may just be behind; its first observation or heartbeat will show.
            reportAfter(agentClock.sampled(), node, r);
        } else if (predatesStep || r.getCode().equals(RestoreCheck.CODE)) {
            commit(
                    rollout,
                    node,
                    key,
                    r,
                    RestoreCheck.refusal(
                            rollout, "the agent of " + node + " has already run another step with the id " + key));
        } else {
            commit(rollout, node, key, r, ReloadRollbackCheck.checked(rollout, key, StepCodec.fromWire(r)));
        }
    }

    private void commit(RolloutState rollout, String node, StepKey key, StepResult r, StepReport report) {
        Instant now = clock.now();
        changes.change(key.rolloutId(), new Event.StepReported(key, report, now), () -> {
            agents(rollout, key).forEach(agent -> acknowledge(agent, r));
            String outcome = report.outcome().label();
            LOG.info(
                    "result of step {} from {}: {} after {} ms{}",
                    key,
                    node,
                    outcome,
                    report.tookMs(),
                    report.code().isEmpty() ? "" : ", " + LogText.code(report.code()));
            measurements.stepEnded(
                    rollout.plan().cluster(),
                    key.phase(),
                    report.outcome(),
                    Duration.ofMillis(Math.max(0, report.tookMs())));
            logs.append(key, now, key.phase().label() + " " + outcome + ending(report));
        });
    }

    private void reportAfter(CompletionStage<?> event, String node, StepResult r) {
        var unused = event.whenComplete((outcome, failure) -> post.accept(() -> report(node, r)));
    }

    private void acknowledge(String node, StepResult r) {
        links.send(
                node,
                CoordinatorMessage.newBuilder()
                        .setResultAck(ResultAck.newBuilder().setId(r.getId()))
                        .build());
    }

    private static String ending(StepReport report) {
        return report.message().isEmpty() ? "\n" : ": " + report.message() + "\n";
    }
}
