package dev.rota.coordinator.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.runtime.ManualTimers;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.agents.LiveNodes;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.monitoring.BlockerPoller;
import dev.rota.coordinator.runtime.monitoring.LoopChecks;
import dev.rota.coordinator.runtime.monitoring.MetricQueries;
import dev.rota.coordinator.runtime.monitoring.Prober;
import dev.rota.wire.agent.v1.AcceptedStep;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.StepHistory;
import dev.rota.wire.agent.v1.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Orders are given by a leader only, in the term it was told that it leads. */
class DispatcherTest {
    private final List<Long> terms = new ArrayList<>();
    private final List<String> tokens = new ArrayList<>();
    private final Set<String> away = new HashSet<>();
    private final List<String> looked = new ArrayList<>();
    private final ManualTimers loop = new ManualTimers();
    private final AgentLinks links = new AgentLinks() {
        @Override
        public boolean connected(String node) {
            return !away.contains(node);
        }

        @Override
        public boolean send(String node, CoordinatorMessage message) {
            if (message.hasObserve()) {
                looked.add(node);
            } else {
                terms.add(message.getRunStep().getTerm());
                tokens.add(message.getRunStep().getToken());
            }
            return !away.contains(node);
        }
    };

    private final Drive drive = Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2"));
    private final LiveNodes nodes =
            new LiveNodes(() -> drive.state().inventory(), drive::now, new ClockSkewMonitor("c1", drive::now));
    private final List<Event> proposed = new ArrayList<>();
    private final Dispatcher dispatcher = dispatcher();

    private Dispatcher dispatcher() {
        LoopChecks checks = new LoopChecks(Unmonitored.monitoring().checks(), loop);
        Clock clock = drive::now;
        return new Dispatcher(
                CoordinatorState::empty,
                nodes,
                links,
                new LeadershipBarrier(() -> CompletableFuture.completedFuture(null), Runnable::run),
                new ObservationRounds(
                        links, loop, loop, node -> "", () -> new Inventory(List.of()), node -> Optional.empty()),
                new Prober(checks, c -> ClusterChecks.none(), loop, clock, (r, e) -> true, (r, e) -> false),
                new BlockerPoller(checks, c -> ClusterChecks.none(), clock),
                new MetricQueries(checks, c -> ClusterChecks.none()),
                loop,
                clock,
                (rollout, event) -> proposed.add(event),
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

    private void reconcile() {
        dispatcher.reconcile(drive.rollout(), drive.rollout());
    }

    @Test
    void withoutALeadNothingIsOrdered() {
        reconcile();
        assertThat(terms).isEmpty();
    }

    @Test
    void ordersCarryTheTermThatIsLed() {
        dispatcher.lead(3);
        reconcile();
        assertThat(terms).containsExactly(3L, 3L);

        reconcile();
        assertThat(terms).as("once").hasSize(2);
    }

    @Test
    void aNewLeaderInspectsAGateOnceTheAgentsHaveFoundIt() {
        drive.untilGating("n1", Phase.VERIFY);
        away.add("n2");
        dispatcher.lead(3);
        reconcile();
        loop.pass(Dispatcher.SETTLING.dividedBy(2));
        assertThat(looked).isEmpty();

        away.clear();
        loop.pass(Duration.ofMillis(50));
        assertThat(looked).containsExactly("n1", "n2");
    }

    @Test
    void anAgentThatStaysAwayIsNotWaitedForLonger() {
        drive.untilGating("n1", Phase.VERIFY);
        away.add("n2");
        dispatcher.lead(3);
        reconcile();
        loop.pass(Dispatcher.SETTLING.plusSeconds(5));
        assertThat(looked).contains("n1");
    }

    @Test
    void anAgentThatGoesAwayLaterIsNotWaitedFor() {
        drive.untilGating("n1", Phase.VERIFY);
        dispatcher.lead(3);
        loop.pass(Dispatcher.SETTLING);
        away.add("n2");
        reconcile();
        loop.pass(Duration.ofSeconds(5));
        assertThat(looked).contains("n1");
    }

    private void takeOver(long term) {
        dispatcher.stop();
        drive.wait(Duration.ofSeconds(1));
        dispatcher.lead(term);
    }

    private void connect(String node, AcceptedStep... steps) {
        nodes.connected(
                node,
                Hello.newBuilder()
                        .setHistory(StepHistory.newBuilder().addAllSteps(List.of(steps)))
                        .build());
    }

    private AcceptedStep ran(String rollout, Phase phase, String token, long secondsAfterStart) {
        return AcceptedStep.newBuilder()
                .setId(StepCodec.id(new StepKey(rollout, "n2", phase, 1)))
                .setToken(token)
                .setAt(TimeCodec.timestamp(drive.rollout().startedAt().plusSeconds(secondsAfterStart)))
                .build();
    }

    @Test
    void theNextLeaderResendsAStepWithTheSameToken() {
        dispatcher.lead(3);
        reconcile();
        takeOver(4);
        connect("n1");
        connect("n2", ran(Drive.ID, Phase.STAGE, tokens.get(1), 0));
        reconcile();
        assertThat(tokens).hasSize(4).doesNotContain("");
        assertThat(tokens.subList(2, 4)).isEqualTo(tokens.subList(0, 2));
    }

    @Test
    void anInheritedRolloutWaitsForAllAgentsUntilTheLeaderHasSettled() {
        takeOver(3);
        connect("n1");
        reconcile();
        assertThat(terms).isEmpty();
        loop.pass(Dispatcher.SETTLING);
        reconcile();
        assertThat(terms).as("the step of n1 only").hasSize(1);
    }

    @Test
    void oneAgentThatIsAheadStopsTheStepsOfAllNodes() {
        takeOver(3);
        connect("n1");
        for (AcceptedStep ahead : List.of(
                ran(Drive.ID, Phase.STOP, "", 0),
                ran(Drive.ID, Phase.STAGE, "another-1", 0),
                ran("chat-2", Phase.STAGE, "", 60))) {
            proposed.clear();
            connect("n2", ahead);
            reconcile();
            assertThat(proposed)
                    .hasSize(2)
                    .allMatch(e -> e instanceof Event.StepReported r
                            && r.report().message().contains("rota recover chat"));
        }
        assertThat(terms).isEmpty();
    }

    @Test
    void aHoldFromABackupIsExplainedByTheConflict() {
        drive.answer("n1", StepReport.Outcome.REFUSED);
        WaitExplanation held = WaitExplanation.explain(drive.rollout(), node -> true, drive.now());
        assertThat(RestoreCheck.explain(held, drive.rollout(), nodes::of)).isEqualTo(held);
        connect("n2", ran(Drive.ID, Phase.STOP, "", 0));
        WaitExplanation why = RestoreCheck.explain(held, drive.rollout(), nodes::of);
        assertThat(why.evidence().get(0)).contains("the agent of n2 has run r1/n2.stop.1");
        assertThat(why.answers()).extracting(WaitExplanation.Answer::name).containsExactly("abort");
    }

    @Test
    void anEarlierRolloutWithAHigherNumberIsNoConflict() {
        takeOver(3);
        connect("n1");
        connect("n2", ran("chat-400", Phase.STOP, "", -60));
        reconcile();
        assertThat(terms).hasSize(2);
    }

    @Test
    void aNewLeaderHearsTheAgentsBeforeItAppliesADeadline() {
        drive.wait(Duration.ofDays(1));
        assertThat(dispatcher.deadlinesApply(drive.rollout(), drive.now())).isFalse();
        dispatcher.lead(3);
        assertThat(dispatcher.deadlinesApply(drive.rollout(), drive.now())).isFalse();
        assertThat(dispatcher.deadlinesApply(
                        drive.rollout(), drive.wait(Dispatcher.HEARING).now()))
                .isTrue();
    }

    @Test
    void aGateWhoseTimeRanOutUnobservedWaitsLongerForTheAgents() {
        drive.untilGating("n1", Phase.VERIFY).wait(Duration.ofDays(1));
        away.add("n2");
        dispatcher.lead(3);
        reconcile();
        loop.pass(Dispatcher.SETTLING.plusSeconds(5));
        assertThat(looked).isEmpty();

        drive.wait(Dispatcher.HEARING);
        loop.pass(Duration.ofSeconds(1));
        assertThat(looked).contains("n1");
    }

    /** An agent of the last release that has seen a term, and has the steps that the journal records for it. */
    private Hello.Builder intact(String node) {
        Hello.Builder hello = Hello.newBuilder().setInstance(node).setHighestTerm(2);
        StepHistory.Builder history = hello.getHistoryBuilder();
        drive.rollout().history().stream()
                .filter(r -> r.gate().isEmpty() && r.executor().equals(node))
                .forEach(r -> history.addStepsBuilder().setId(StepCodec.id(r.key(Drive.ID))));
        return hello;
    }

    private void greet(String node, Hello.Builder hello) {
        dispatcher.greeted(node, hello.build());
        nodes.connected(node, hello.build());
        dispatcher.connected(node);
    }

    /** What a new leader does with the steps in progress when n1 greets it so. */
    private List<String> inherit(Hello.Builder n1) {
        takeOver(3);
        greet("n1", n1);
        greet("n2", intact("n2"));
        reconcile();
        return codes();
    }

    private List<String> codes() {
        return proposed.stream()
                .map(e -> ((Event.StepReported) e).report().code())
                .toList();
    }

    @Test
    void aStepThatNeverReachedItsAgentIsSentByTheNextLeader() {
        drive.untilWorking("n1", Phase.INSTALL);
        assertThat(inherit(intact("n1"))).isEmpty();
        assertThat(terms).hasSize(1);
    }

    @Test
    void aStepIsNotSentToAnAgentThatLacksTheOneBefore() {
        drive.untilWorking("n1", Phase.INSTALL);
        assertThat(inherit(intact("n1").setHistory(StepHistory.getDefaultInstance())))
                .containsExactly("JOB_LOST");
        assertThat(terms).isEmpty();

        drive.send(proposed.get(0));
        drive.control(Event.Control.RETRY);
        reconcile();
        assertThat(terms).as("the operator's retry").hasSize(1);
    }

    @Test
    void aFirstStepIsNotSentToAJobDirectoryThatIsYoungerThanTheStep() {
        assertThat(inherit(intact("n1").setHistory(StepHistory.newBuilder().setEmptyForMs(5_000))))
                .isEmpty();
        assertThat(inherit(intact("n1").setHistory(StepHistory.newBuilder().setEmptyForMs(500))))
                .containsExactly("JOB_LOST");
    }

    @Test
    void anAgentOfTheFirstReleaseIsJudgedByItsTerm() {
        drive.untilWorking("n1", Phase.INSTALL);
        assertThat(inherit(intact("n1").clearHistory())).isEmpty();
        assertThat(inherit(intact("n1").clearHistory().clearHighestTerm())).containsExactly("JOB_LOST");
    }

    @Test
    void aStepIsNotResentToAnotherDataDirectory() {
        dispatcher.lead(3);
        greet("n1", intact("n1").clearHistory());
        reconcile();
        drive.wait(Duration.ofSeconds(1));
        greet("n1", intact("n1").clearHistory().setInstance("another"));
        reconcile();
        assertThat(codes()).containsExactly("JOB_LOST");
        assertThat(terms).hasSize(2);
    }

    @Test
    void aRetryWaitsForTheResultOfTheAttemptThatTheAgentStillHas() {
        StepKey first = drive.untilWorking("n1", Phase.INSTALL).key("n1");
        drive.wait(Duration.ofDays(1)).tick().control(Event.Control.RETRY);
        assertThat(inherit(intact("n1").addOpenSteps(StepCodec.id(first)))).isEmpty();
        assertThat(terms).isEmpty();

        drive.send(new Event.StepReported(first, Drive.report(StepReport.Outcome.FAILED, false), drive.now()));
        reconcile();
        assertThat(terms).hasSize(1);
    }

    @Test
    void noNodeGetsAStepWhileAMigrationOfAnEndedRolloutRuns() {
        drive.untilWorking("n1", Phase.INSTALL);
        StepId migration = StepCodec.id(new StepKey("r0", "n2", Phase.MIGRATE, 1));
        dispatcher.lead(3);
        greet("n1", intact("n1"));
        greet("n2", intact("n2").addOpenSteps(migration));
        reconcile();
        assertThat(codes()).as("its result may be on the way").isEmpty();
        drive.wait(Duration.ofSeconds(6));
        reconcile();
        assertThat(codes()).containsExactly("BUSY");
        assertThat(terms).isEmpty();

        dispatcher.answered("n2", migration);
        reconcile();
        assertThat(terms).hasSize(1);
    }

    @Test
    void whoIsDeposedOrdersNothingMore() {
        dispatcher.lead(3);
        dispatcher.stop();
        reconcile();
        assertThat(terms).isEmpty();
    }
}
