package dev.rota.coordinator.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.BlockerPlan;
import dev.rota.coordinator.domain.monitoring.BlockerResult;
import dev.rota.coordinator.domain.monitoring.Budget;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Watched;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.ManualTimers;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.agents.LiveNodes;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.monitoring.BlockerPoller;
import dev.rota.coordinator.runtime.monitoring.LoopChecks;
import dev.rota.coordinator.runtime.monitoring.MetricQueries;
import dev.rota.coordinator.runtime.monitoring.Prober;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What all nodes have just said serves for the gate between two nodes, and what it asks of blockers is asked all the same. */
class GateObservationTest {
    private static final ClusterChecks.Blocker ALERTS = new ClusterChecks.Blocker(
            "alerts", new Check.Run(List.of("alerts")), Duration.ofSeconds(5), Duration.ofSeconds(5));
    private static final BlockerResult QUIET = new BlockerResult("alerts", false, "");

    private final Situation desk = Situation.of("desk", "1.0", "1.1", "n1", "n2");
    private final SortedMap<String, NodeObservation> nodes =
            new TreeMap<>(desk.inputs().observations());
    private final ManualTimers loop = new ManualTimers();
    private final List<String> asked = new ArrayList<>();
    private final List<Event.GateObserved> seen = new ArrayList<>();
    private final List<Consumer<CheckResult>> alerts = new ArrayList<>();
    private final Drive drive = Watched.drive(desk, monitoringPolicy(ALERTS.plan()));
    private Instant now = Situation.T0.plus(Duration.ofDays(1));
    private final ObservationRounds looks = new ObservationRounds(
            links(), loop, Runnable::run, node -> "", () -> new Inventory(List.of()), node -> Optional.empty());
    private final Dispatcher dispatcher = dispatcher();
    private long rounds;

    private static MonitoringPolicy monitoringPolicy(BlockerPlan blocker) {
        return new MonitoringPolicy(
                Optional.empty(),
                Budget.none(),
                List.of(blocker),
                Duration.ofMinutes(10),
                Optional.of(Duration.ofSeconds(5)),
                List.of());
    }

    private AgentLinks links() {
        return new AgentLinks() {
            @Override
            public boolean connected(String node) {
                return true;
            }

            @Override
            public boolean send(String node, CoordinatorMessage message) {
                if (message.hasObserve()) {
                    asked.add(node);
                }
                return true;
            }
        };
    }

    private Dispatcher dispatcher() {
        Clock clock = () -> now;
        LoopChecks checks = new LoopChecks((check, timeout, answer) -> alerts.add(answer), loop);
        return new Dispatcher(
                CoordinatorState::empty,
                new LiveNodes(() -> new Inventory(List.of()), clock, new ClockSkewMonitor("c1", clock)),
                links(),
                new LeadershipBarrier(() -> CompletableFuture.completedFuture(null), Runnable::run),
                looks,
                new Prober(checks, c -> ClusterChecks.none(), loop, clock, (r, e) -> true, (r, e) -> false),
                new BlockerPoller(checks, c -> new ClusterChecks(Optional.empty(), List.of(ALERTS)), clock),
                new MetricQueries(checks, c -> ClusterChecks.none()),
                loop,
                clock,
                (rollout, event) -> seen.add((Event.GateObserved) event),
                () -> {},
                node -> "",
                plan -> Optional.empty(),
                (rollout, node, done) -> {},
                (rollout, node, inProgress) -> true);
    }

    @AfterEach
    void end() {
        loop.shutdownNow();
    }

    private void reconcile(RolloutState s) {
        dispatcher.reconcile(s, s);
        loop.pass(Duration.ZERO);
    }

    private void nodesAnswer() {
        rounds++;
        nodes.values().forEach(o -> looks.answered(rounds, o));
    }

    private void alertsAnswer() {
        alerts.remove(alerts.size() - 1).accept(new CheckResult(true, ""));
        loop.pass(Duration.ZERO);
    }

    /** n1 has passed its health gate, for which both nodes were asked, and n2 is to be taken out. */
    private void betweenTheNodes() {
        dispatcher.lead(3);
        reconcile(drive.untilGating("n1", Phase.VERIFY).rollout());
        nodesAnswer();
        assertThat(seen).extracting(Event.GateObserved::purpose).containsExactly(GatePurpose.VERIFY);
        assertThat(alerts).isEmpty();
        reconcile(drive.until(r -> r.node("n2") instanceof Gating g && g.purpose() == GatePurpose.TAKE_OUT)
                .rollout());
        assertThat(alerts).hasSize(1);
        assertThat(asked).containsExactly("n1", "n2");
    }

    @Test
    void theFirstLookTakesWhatTheNodesHaveSaidAndEveryFurtherOneAsksThem() {
        betweenTheNodes();
        now = now.plusMillis(900);
        alertsAnswer();
        assertThat(asked).hasSize(2);
        assertThat(seen).hasSize(2).last().satisfies(e -> {
            assertThat(e.purpose()).isEqualTo(GatePurpose.TAKE_OUT);
            assertThat(e.view()).containsOnlyKeys("n1", "n2");
            assertThat(e.checkResults().blockers()).containsExactly(QUIET);
            assertThat(e.at())
                    .as("it has held since then, not since the nodes were asked")
                    .isEqualTo(now);
        });

        loop.pass(Duration.ofMillis(50));
        assertThat(asked).containsExactly("n1", "n2", "n1", "n2");
        nodesAnswer();
        assertThat(seen)
                .hasSize(3)
                .last()
                .satisfies(e -> assertThat(e.checkResults().blockers()).containsExactly(QUIET));
    }

    @Test
    void blockersThatTakeTheirTimeMakeItTooOld() {
        betweenTheNodes();
        now = now.plusMillis(1_001);
        alertsAnswer();
        assertThat(seen).hasSize(1);
        assertThat(asked).containsExactly("n1", "n2", "n1", "n2");
        nodesAnswer();
        assertThat(seen).hasSize(2);
    }
}
