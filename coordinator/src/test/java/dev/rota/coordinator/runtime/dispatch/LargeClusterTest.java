package dev.rota.coordinator.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.ManualTimers;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.agents.LiveNodes;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.monitoring.BlockerPoller;
import dev.rota.coordinator.runtime.monitoring.LoopChecks;
import dev.rota.coordinator.runtime.monitoring.MetricQueries;
import dev.rota.coordinator.runtime.monitoring.Prober;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RunStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drives the engine and the dispatcher on one thread, with simulated time and agents that answer in waves. */
class LargeClusterTest {
    private static final String RECIPE = """
            format: 1
            recipe: shop
            version: {detect: {run: ["/bin/version"], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            members: {run: ["/bin/members"], each: '(?<member>\\S+)'}
            health: [{tcp: "127.0.0.1:1"}]
            installed: /opt/shop/current
            gate: {wait: 0s, stable: 0s}
            phases:
              stop: {do: [{run: ["/bin/stop"]}]}
              install: {do: [{run: ["/bin/install"]}]}
              start: {do: [{run: ["/bin/start"]}]}
            """;

    private static final String QUORUM = "quorum: majority\n";

    private final ManualTimers loop = new ManualTimers();

    @AfterEach
    void stop() {
        loop.shutdownNow();
    }

    @Test
    @Tag("core")
    void aThousandNodesNeedAFewObservationRoundsPerBatch() {
        Cluster cluster = new Cluster(ClusterLimits.MAX_NODES, 100, QUORUM);

        cluster.until(() -> cluster.drive.rollout().status().ended());

        assertThat(cluster.drive.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
        assertThat(cluster.upgraded).hasSize(1_000);
        assertThat(cluster.mostStopped).isEqualTo(100);
        assertThat(cluster.observations).isLessThanOrEqualTo(10 * 3 * 1_000);
    }

    @Test
    void thePlanOfAThousandNodesHasShortSentences() {
        Plan plan = new Cluster(1_000, 500, "").drive.rollout().plan();

        assertThat(plan.batches()).allMatch(b -> b.title().length() < 200);
        assertThat(plan.turns().order()).allMatch(p -> p.sentence().length() < 200);
    }

    @Test
    void lanesThatShareObservationsCountEachOtherAgainstTheQuorum() {
        Cluster cluster = new Cluster(30, 14, QUORUM);
        cluster.members = Stream.concat(cluster.members.stream(), Stream.of("w", "x", "y", "z", "zz", "zzz"))
                .toList();

        cluster.until(() -> cluster.mostStopped > 0);

        // Of 36 members, six are dead and 19 must stay up.
        assertThat(cluster.mostStopped).isEqualTo(11);
        assertThat(cluster.observations).isLessThanOrEqualTo(6 * 30);
    }

    @Test
    void anUnhealthyNodeKeepsAllLanesInService() {
        Cluster cluster = new Cluster(30, 10, "");
        cluster.stopped.add("n1029");

        cluster.until(() -> cluster.drive.rollout().status() instanceof RolloutStatus.Held);

        assertThat(cluster.mostStopped).isZero();
    }

    @Test
    void theEvidenceOfAGateDoesNotGrowWithTheCluster() {
        Cluster cluster = new Cluster(1_000, 100, "");
        cluster.members = cluster.members.subList(0, 256);

        cluster.until(() -> cluster.drive.rollout().node("n1000") instanceof NodeState.Gating g
                && !g.evidence().isEmpty());

        List<String> evidence = ((NodeState.Gating) cluster.drive.rollout().node("n1000")).evidence();
        assertThat(evidence).hasSize(51).allMatch(line -> line.length() < 400).endsWith("and 950 more problems");
        assertThat(evidence.get(0)).contains("expected 1000 members on n1000, found 256", "missing: shop@n1256,");
    }

    private final class Cluster implements AgentLinks {
        private final Drive drive;
        private final LiveNodes nodes;
        private final ObservationRounds rounds = new ObservationRounds(
                this, loop, Runnable::run, node -> "", () -> new Inventory(List.of()), node -> Optional.empty());
        private final Dispatcher dispatcher;
        private final List<Runnable> answers = new ArrayList<>();
        private final Set<String> stopped = new HashSet<>();
        private final Set<String> upgraded = new HashSet<>();
        private final Map<String, List<String>> lastSent = new HashMap<>();
        private List<String> members;
        private int mostStopped;
        private int observations;

        Cluster(int size, int maxUnavailable, String moreRecipe) {
            List<String> names =
                    IntStream.range(1_000, 1_000 + size).mapToObj(i -> "n" + i).toList();
            members = names.stream().map(n -> "shop@" + n).toList();
            drive = Drive.of(Situation.of("shop", "1.0", "1.1", names.toArray(String[]::new))
                    .recipeText(text -> RECIPE + moreRecipe)
                    .bounds(maxUnavailable, 1));
            nodes = new LiveNodes(() -> drive.state().inventory(), drive::now, new ClockSkewMonitor("c1", drive::now));
            LoopChecks checks = new LoopChecks(Unmonitored.monitoring().checks(), loop);
            dispatcher = new Dispatcher(
                    CoordinatorState::empty,
                    nodes,
                    this,
                    new LeadershipBarrier(() -> CompletableFuture.completedFuture(null), Runnable::run),
                    rounds,
                    new Prober(checks, c -> ClusterChecks.none(), loop, drive::now, (r, e) -> true, (r, e) -> false),
                    new BlockerPoller(checks, c -> ClusterChecks.none(), drive::now),
                    new MetricQueries(checks, c -> ClusterChecks.none()),
                    loop,
                    drive::now,
                    (rollout, event) -> propose(event),
                    () -> {},
                    node -> "",
                    plan -> Optional.empty(),
                    (rollout, node, done) -> {},
                    (rollout, node, inProgress) -> true);
            dispatcher.lead(1);
        }

        private void propose(Event event) {
            drive.send(event);
            dispatcher.watch(drive.rollout());
        }

        void until(BooleanSupplier done) {
            for (int wave = 0; !done.getAsBoolean(); wave++) {
                assertThat(wave).as("waves until %s", drive.rollout().status()).isLessThan(500);
                Duration pause = answers.isEmpty() ? Duration.ofMillis(500) : Duration.ZERO;
                List<Runnable> due = List.copyOf(answers);
                answers.clear();
                due.forEach(Runnable::run);
                dispatcher.reconcile(drive.rollout(), drive.rollout());
                drive.wait(pause);
                loop.pass(pause);
            }
        }

        @Override
        public boolean connected(String node) {
            return true;
        }

        @Override
        public boolean send(String node, CoordinatorMessage message) {
            answers.add(
                    message.hasObserve()
                            ? () -> observe(node, message.getObserve())
                            : () -> run(node, message.getRunStep()));
            return true;
        }

        private void run(String node, RunStep step) {
            if (step.getId().getPhase().equals(Phase.STOP.label())) {
                stopped.add(node);
                mostStopped = Math.max(mostStopped, stopped.size());
            } else if (step.getId().getPhase().equals(Phase.START.label())) {
                stopped.remove(node);
                upgraded.add(node);
            }
            drive.answer(node, StepReport.Outcome.DONE);
        }

        private void observe(String node, Observe request) {
            observations++;
            Observation.Builder o = Observation.newBuilder().setMember("shop@" + node);
            if (!stopped.contains(node)) {
                boolean unchanged = members.equals(lastSent.put(node, members));
                o.setHealthy(true)
                        .setRunningVersion(upgraded.contains(node) ? "1.1" : "1.0")
                        .setArtifactSha256(drive.rollout().hop().artifact().sha256())
                        .setMembersKnown(true)
                        .setMembersUnchanged(unchanged)
                        .addAllMembers(unchanged ? List.of() : members);
            }
            rounds.answered(request.getRequestId(), nodes.observed(node, o.build()));
        }
    }
}
