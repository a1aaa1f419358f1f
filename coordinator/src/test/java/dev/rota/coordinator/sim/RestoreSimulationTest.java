package dev.rota.coordinator.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Step identities stay unique when the journal forgets: old rollouts are evicted, or the coordinators are restored from a backup. */
class RestoreSimulationTest {
    private static final List<Scenario> SCENARIOS = Scenario.all(3);
    private static final Scenario SOFT = SCENARIOS.get(0);
    private static final Scenario SMALL = Scenario.all(2).get(1);
    private static final int BRIEFLY_MS = 5_000;
    private static final int PAST_ALL_DEADLINES_MS = 600_000;
    private static final int LAST_LINES = 40;

    @Test
    @Tag("soak")
    void evictedIdsAreNotIssuedAgain() {
        simulate(calm(SMALL), world -> {
            finish(world);
            int rollouts = 2 * CoordinatorState.MAX_ROLLOUTS + 2;
            for (int i = 1; i < rollouts; i++) {
                assertSucceeded(restart(world));
            }
            assertThat(world.rolloutId()).endsWith("-" + rollouts);
            assertThat(world.committed().rollouts()).hasSize(CoordinatorState.MAX_ROLLOUTS);
        });
    }

    @Test
    void aRestartThatIsRepeatedAfterARestoreRunsAgain() {
        simulate(calm(SMALL), world -> {
            assertSucceeded(restartAroundARestore(world));
            assertThat(world.rolloutId()).endsWith("-3");
        });
    }

    @Test
    void storedResultsOfAgentsWithoutTokensAreRejected() {
        simulate(calm(SMALL, Plant.AGENTS_WITHOUT_TOKENS), world -> {
            RolloutState repeated = restartAroundARestore(world);
            assertThat(repeated.status()).isInstanceOf(RolloutStatus.Aborted.class);
            assertThat(repeated.history()).anyMatch(step -> step.message().contains("restored from a backup"));
        });
    }

    @Test
    void aCopyThatLacksNoStepContinues() {
        simulate(calm(SOFT), world -> {
            until(world, () -> installs(world, "n2"));
            world.restore(world.backup(), BRIEFLY_MS);
            assertSucceeded(finish(world));
        });
    }

    @Test
    void anOutdatedRolloutDoesNotRollBack() {
        simulate(calm(SOFT.with(0, FailurePolicy.Then.ROLLBACK_NODE)), world -> {
            assertThat(restoreInMidTurn(world).status()).isInstanceOf(RolloutStatus.Aborted.class);
            until(world, () -> leader(world).isPresent());
            new Aftercare(world).run();
            assertSucceeded(restart(world));
        });
    }

    @Test
    void aRetryDoesNotWaitForAResultThatWasAcknowledgedAfterTheBackup() {
        simulate(calm(SOFT), world -> {
            until(world, () -> installs(world, "n2"));
            pass(world, 100);
            Instant deadline = ((NodeState.Working) world.rollout().node("n2")).deadline();
            world.agent("n2")
                    .crash((int) Duration.between(world.schedule().now(), deadline)
                                    .toMillis()
                            + 1_500);
            until(world, () -> world.rollout().status() instanceof RolloutStatus.Held);
            World.Backup backup = world.backup();
            until(world, () -> UnknownSteps.open(world.rollout(), "n2").isEmpty());
            pass(world, 100);
            assertThat(world.rollout().status()).isInstanceOf(RolloutStatus.Held.class);
            world.restore(backup, BRIEFLY_MS);

            assertThat(finish(world).history()).anyMatch(step -> step.message().contains("has delivered the result"));
        });
    }

    @Test
    void aReusedIdIsNoticed() {
        assertThatThrownBy(() -> simulate(calm(SMALL, Plant.HISTORY_NOT_REPORTED), w -> restartAroundARestore(w)))
                .hasMessageStartingWith(ExecutionAudit.UNIQUE);
    }

    @Test
    void aStoredResultForANewRequestIsNoticed() {
        assertThatThrownBy(() -> simulate(calm(SMALL, Plant.TOKEN_NOT_COMPARED), w -> restartAroundARestore(w)))
                .hasMessageStartingWith(ExecutionAudit.REALLY_RAN);
    }

    @Test
    void aRollbackOnAnOutdatedJournalIsNoticed() {
        World world = calm(SOFT.with(0, FailurePolicy.Then.ROLLBACK_NODE), Plant.HISTORY_NOT_REPORTED);
        // From an earlier copy, the releases of the nodes would already hold the rollout.
        assertThatThrownBy(() -> simulate(world, w -> restoreInMidTurn(w, "n3", Phase.START)))
                .hasMessageStartingWith(ExecutionAudit.OUTDATED);
    }

    @Test
    @Tag("soak")
    void restoresAtRandomMomentsBreakNoRule() {
        restoreAtRandom(100);
    }

    @Test
    @Tag("core")
    void manyRestoresAtRandomMomentsBreakNoRule() {
        restoreAtRandom(1_000);
    }

    private static void restoreAtRandom(int seeds) {
        List<String> ends = Runs.inParallel(
                "restores", LongStream.rangeClosed(1, seeds).boxed().toList(), seed -> {
                    Scenario s = SCENARIOS.get((int) (seed % SCENARIOS.size()));
                    Operator.Habits habits = new Operator.Habits(seed % 3 == 0 ? 10 : 0, 0, seed % 5 < 2 ? 70 : 0);
                    World world = new World(
                            s, seed, c -> Chaos.random(s.plan().mode(), c, (int) (seed % 7)), Set.of(), habits);
                    world.trace(() -> "seed " + seed + " of " + s.name());
                    simulate(world, RestoreSimulationTest::restoreAtRandom);
                    return world.audit().outdated(World.ROLLOUT) ? "outdated" : "current";
                });
        assertThat(ends).contains("outdated", "current");
    }

    /** The copy is taken at any time or at the first hold. It is restored a little later, or after the end and another rollout. */
    private static void restoreAtRandom(World world) {
        Schedule schedule = world.schedule();
        long copyAt = schedule.random(120_000);
        until(world, () -> schedule.nowMs() > copyAt || world.rollout().status() instanceof RolloutStatus.Held);
        World.Backup backup = world.backup();
        world.chaos().enough();
        pass(world, schedule.random(30_000));
        if (schedule.chance(50)
                && finish(world).status() instanceof RolloutStatus.Succeeded
                && world.rollout().skipped().isEmpty()) {
            restart(world);
        }
        until(world, world::quiet);
        world.restore(backup, schedule.chance(50) ? BRIEFLY_MS : PAST_ALL_DEADLINES_MS);
        finish(world);
    }

    private static RolloutState restartAroundARestore(World world) {
        finish(world);
        World.Backup backup = world.backup();
        assertSucceeded(restart(world));
        world.restore(backup, BRIEFLY_MS);
        return restart(world);
    }

    private static RolloutState restoreInMidTurn(World world) {
        return restoreInMidTurn(world, "n2", Phase.INSTALL);
    }

    private static RolloutState restoreInMidTurn(World world, String node, Phase phase) {
        until(
                world,
                () -> world.committed()
                        .rollout(World.ROLLOUT)
                        .filter(r -> r.node(node) instanceof NodeState.Working w && w.phase() == phase)
                        .isPresent());
        World.Backup backup = world.backup();
        assertSucceeded(finish(world));
        world.restore(backup, PAST_ALL_DEADLINES_MS);
        // The step in the copy times out, and the operator asks for a rollback, before its result can arrive.
        world.agent(node).crash(2 * PAST_ALL_DEADLINES_MS);
        until(world, () -> world.rollout().status() instanceof RolloutStatus.Held);
        world.hosts().stream().filter(h -> h.member().leads).forEach(h -> {
            var unused = h.operations().control("back", world.rolloutId(), Control.ROLLBACK, "ann");
        });
        return finish(world);
    }

    /** Plans and applies a restart as an operator does, and waits for its end. */
    private static RolloutState restart(World world) {
        until(
                world,
                () -> leader(world).isPresent()
                        && world.product().nodes().stream()
                                .allMatch(n -> !n.behind
                                        && n.unhealthyUntilMs
                                                <= world.schedule().nowMs()));
        Host host = leader(world).orElseThrow();
        CompletableFuture<RolloutState> started =
                host.planAndApply(PlanRequests.of(world.plan().cluster(), new OperationRequest.Restart())
                        .gate(Duration.ZERO, Duration.ZERO)
                        .request());
        until(world, started::isDone);
        assertThat(started.join().id()).isEqualTo(world.rolloutId());
        return finish(world);
    }

    /** The leader, once all agents have found it. */
    private static Optional<Host> leader(World world) {
        return world.hosts().stream()
                .filter(h -> h.member().leads && world.quiet())
                .filter(h -> world.agents().stream()
                        .allMatch(a -> a.link()
                                .session()
                                .filter(c -> c.host == h && !c.broken())
                                .isPresent()))
                .findFirst();
    }

    private static boolean installs(World world, String node) {
        return world.rollout().node(node) instanceof NodeState.Working w && w.phase() == Phase.INSTALL;
    }

    private static RolloutState finish(World world) {
        until(world, () -> world.rollout().status().ended());
        return world.rollout();
    }

    private static void pass(World world, long ms) {
        long end = world.schedule().nowMs() + ms;
        until(world, () -> world.schedule().nowMs() >= end);
    }

    private static void until(World world, BooleanSupplier reached) {
        while (!reached.getAsBoolean()) {
            world.step();
        }
    }

    private static void assertSucceeded(RolloutState rollout) {
        assertThat(rollout.status()).isInstanceOf(RolloutStatus.Succeeded.class);
    }

    private static World calm(Scenario s, Plant... plants) {
        return new World(s, 1, c -> Chaos.random(s.plan().mode(), c, 0), Set.of(plants), Operator.Habits.CALM);
    }

    private static void simulate(World world, Consumer<World> story) {
        try {
            LoopFailures.watch(() -> {
                world.start();
                story.accept(world);
                return world;
            });
        } catch (RuntimeException | AssertionError e) {
            List<String> lines = world.lines();
            List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
            throw new AssertionError(
                    e.getMessage() + "\n" + lines.stream().findFirst().orElse("") + "\n...\n" + String.join("\n", last),
                    e);
        }
    }
}
