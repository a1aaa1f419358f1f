package dev.rota.coordinator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.EntryCodec;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.Entry;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rollout starts under the frozen engine, and the feature level rises at a random moment, amid crashes and lost appends. */
class FeatureLevelSimulationTest {
    private static final int SEEDS = 300;
    private static final List<Scenario> SCENARIOS = Stream.concat(
                    Scenario.all(3).stream(), Scenario.staying(3).stream())
            .map(FeatureLevelSimulationTest::inOldFormats)
            .toList();

    @Test
    @Tag("soak")
    void noSampledSeedBreaksARule() {
        check(Runs.sample(Runs.seeds(SEEDS)));
    }

    @Test
    @Tag("core")
    void noSeedBreaksARule() {
        check(Runs.seeds(SEEDS));
    }

    private static void check(List<Long> seeds) {
        assertThat(Runs.inParallel("feature level", seeds, FeatureLevelSimulationTest::run))
                .containsOnly("level 5", "level " + FeatureLevel.SUPPORTED);
    }

    /** The final level, or what went wrong. With every fourth seed, a coordinator is never upgraded. */
    private static String run(long seed) {
        Scenario s = SCENARIOS.get((int) (seed % SCENARIOS.size()));
        World world = new World(
                s,
                seed,
                schedule -> Chaos.random(s.plan().mode(), schedule, (int) (seed % 9)),
                Set.of(),
                new Operator.Habits(5, 0, 30));
        if (seed % 4 != 0) {
            world.schedule().in(world.schedule().random(30_000), () -> reportSupport(world));
        }
        try {
            world.run();
            return "level " + world.hosts().get(0).coordinator().members().featureLevel();
        } catch (RuntimeException | AssertionError e) {
            return s.name() + ", seed " + seed + ": " + e + "\n  " + String.join("\n  ", world.lines());
        }
    }

    private static void reportSupport(World world) {
        for (Host host : world.hosts()) {
            world.hosts().forEach(other -> host.coordinator().members().supports(other.name(), FeatureLevel.SUPPORTED));
        }
        world.schedule().in(5_000, () -> reportSupport(world));
    }

    private static Scenario inOldFormats(Scenario s) {
        Stream<LogEntry> entries =
                Scenario.entries(s.plan(), s.inventory()).stream().map(e -> new LogEntry(1, EntryCodec.encode(e)));
        Plan stored = ((Entry.PlanMade) EntryCodec.decode(EntryCodec.encode(new Entry.PlanMade("", s.plan())))).plan();
        return new Scenario(
                s.name(),
                stored,
                s.inventory(),
                s.recipes(),
                Stream.concat(Stream.of(LogEntry.epoch(1)), entries).toList());
    }
}
