package dev.rota.coordinator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.RecordedHistory;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The coordinators start on an old journal with a rollout, and raise its feature level amid crashes, failovers and lost appends. */
class FeatureLevelSimulationTest {
    private static final int SEEDS = 300;
    private static final List<Scenario> SCENARIOS = Stream.concat(
                    Scenario.all(3).stream(), Scenario.staying(3).stream())
            .toList();

    /** A coordinator's answers to polls: none or an old level, then the previous level, then the newest. */
    private record Peer(Host host, boolean silentAtFirst, long compatibleFromMs, long upgradedFromMs) {
        static Peer random(Host host, Schedule schedule) {
            long compatibleFromMs = schedule.random(40_000);
            long upgradedFromMs = compatibleFromMs + (schedule.chance(50) ? 0 : schedule.random(60_000));
            return new Peer(host, schedule.chance(70), compatibleFromMs, upgradedFromMs);
        }

        void answer(CoordinatorMembers asking, long nowMs) {
            if (!host.member().available() || (silentAtFirst && nowMs < compatibleFromMs)) {
                asking.unreachable(host.name());
            } else if (nowMs < compatibleFromMs) {
                asking.supports(host.name(), FeatureLevel.PREVIOUS - 1);
            } else {
                asking.supports(host.name(), nowMs < upgradedFromMs ? FeatureLevel.PREVIOUS : FeatureLevel.SUPPORTED);
            }
        }
    }

    @Test
    void noSampledSeedBreaksARule() {
        check(Runs.sample(Runs.seeds(SEEDS), 53));
    }

    @Test
    @Tag("core")
    void noSeedBreaksARule() {
        check(Runs.seeds(SEEDS));
    }

    @Test
    void aRequestThatTimesOutNamesTheSilentCoordinator() {
        Scenario old = atLevel(SCENARIOS.get(0), FeatureLevel.PREVIOUS - 1);
        World world = new World(old, 1, s -> Chaos.random(old.plan().mode(), s, 0), Set.of(), Operator.Habits.CALM);
        world.start();
        while (world.cluster().leader().isEmpty()) {
            world.step();
        }
        List<Host> followers =
                world.hosts().stream().filter(h -> !h.member().leads).toList();
        List<CompletableFuture<?>> replies = new ArrayList<>();

        world.atLeader(leader -> {
            leader.members().supports(followers.get(0).name(), FeatureLevel.SUPPORTED);
            replies.add(leader.rollouts().control("q3", World.ROLLOUT, Control.PAUSE, "ann"));
        });
        while (!replies.get(0).isDone()) {
            world.step();
        }

        assertThat(replies.get(0).handle((granted, failure) -> failure).join())
                .hasMessageContainingAll(
                        "coordinator " + followers.get(1).name(), "'rota coordinators list'", "stop it");
    }

    private static void check(List<Long> seeds) {
        assertThat(Runs.inParallel("feature level", seeds, FeatureLevelSimulationTest::run))
                .containsOnly("level " + FeatureLevel.SUPPORTED);
    }

    /** The final level, or what went wrong. */
    private static String run(long seed) {
        int oldLevel = FeatureLevel.INITIAL + (int) (seed % (FeatureLevel.PREVIOUS - FeatureLevel.INITIAL));
        Scenario s = atLevel(SCENARIOS.get((int) (seed / 4 % SCENARIOS.size())), oldLevel);
        World world = new World(
                s,
                seed,
                schedule -> Chaos.random(s.plan().mode(), schedule, (int) (seed % 11)),
                Set.of(),
                new Operator.Habits(5, 0, 30));
        Schedule schedule = world.schedule();
        List<Peer> peers =
                world.hosts().stream().map(h -> Peer.random(h, schedule)).toList();
        world.hosts().forEach(host -> schedule.in(0, () -> poll(world, host, peers)));
        // A leader needs the answers of both others.
        long earliestMs =
                peers.stream().mapToLong(Peer::compatibleFromMs).sorted().toArray()[1];
        schedule.in(earliestMs, () -> assertThat(levels(world)).allMatch(level -> level <= oldLevel));
        try {
            world.run();
            return "level " + levels(world).min(Integer::compare).orElseThrow();
        } catch (RuntimeException | AssertionError e) {
            return s.name() + ", seed " + seed + ": " + e + "\n  " + String.join("\n  ", world.lines());
        }
    }

    private static Stream<Integer> levels(World world) {
        return world.coordinators().stream().map(c -> c.members().featureLevel());
    }

    private static void poll(World world, Host asking, List<Peer> peers) {
        Schedule schedule = world.schedule();
        asking.run(
                asking.life(),
                () -> peers.forEach(peer -> peer.answer(asking.coordinator().members(), schedule.nowMs())));
        schedule.in(500 + schedule.random(5_000), () -> poll(world, asking, peers));
    }

    private static Scenario atLevel(Scenario s, int level) {
        List<byte[]> records = RecordedHistory.atLevel(level, Scenario.entries(s.plan(), s.inventory()));
        return new Scenario(s.name(), s.plan(), s.inventory(), s.recipes(), LogEntry.firstTerm(records));
    }
}
