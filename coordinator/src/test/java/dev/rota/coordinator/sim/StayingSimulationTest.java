package dev.rota.coordinator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restarts, and modules that are loaded again: whatever goes wrong, no rule is broken, and no node is left half changed without a hold. */
class StayingSimulationTest {
    private static final int SEEDS = 400;
    private static final int MOST_FAULTS = 8;
    private static final List<Scenario> SCENARIOS = IntStream.rangeClosed(2, 4)
            .mapToObj(Scenario::staying)
            .flatMap(List::stream)
            .toList();

    private static final List<Then> POLICIES = List.of(Then.HOLD, Then.ROLLBACK_NODE, Then.ROLLBACK_ALL);

    private record Case(Scenario scenario, StepKey key, Fault fault) {
        String broken() {
            return run(
                    scenario,
                    key + " " + fault,
                    7,
                    Operator.Habits.CALM,
                    s -> Chaos.at(scenario.plan().mode(), s, key, fault));
        }
    }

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
        assertThat(broken(Runs.inParallel("restarts and reloads", seeds, StayingSimulationTest::broken)))
                .isEmpty();
    }

    private static String broken(long seed) {
        Then then = POLICIES.get((int) (seed % POLICIES.size()));
        Scenario s = SCENARIOS.get((int) (seed / 3 % SCENARIOS.size())).with((int) (seed % 2), then);
        int faults = (int) (seed / 18 % (MOST_FAULTS + 1));
        Operator.Habits habits =
                new Operator.Habits(seed % 5 == 0 ? 10 : 0, seed % 7 == 0 ? 5 : 0, seed % 4 < 2 ? 70 : 0);
        return run(
                s,
                "seed " + seed,
                seed,
                habits,
                schedule -> Chaos.random(s.plan().mode(), schedule, faults));
    }

    @Test
    @Tag("soak")
    void sampledFaultsOfAReloadEndWell() {
        checkCases(Runs.sample(reloadCases()));
    }

    @Test
    @Tag("core")
    void everyFaultAtEveryStepOfAReloadEndsWell() {
        checkCases(reloadCases());
    }

    private static void checkCases(List<Case> cases) {
        assertThat(broken(Runs.inParallel("faults of a reload", cases, Case::broken)))
                .isEmpty();
    }

    private static List<Case> reloadCases() {
        List<Case> cases = new ArrayList<>();
        Scenario reload = Scenario.staying(3).get(0);
        for (Then then : List.of(Then.ROLLBACK_NODE, Then.HOLD)) {
            for (String node : List.of("n1", "n2")) {
                for (Phase phase : List.of(Phase.CHECK, Phase.INSTALL, Phase.RELOAD, Phase.VERIFY)) {
                    for (Fault fault : Fault.values()) {
                        cases.add(new Case(reload.with(0, then), new StepKey(World.ROLLOUT, node, phase, 1), fault));
                    }
                }
            }
        }
        return cases;
    }

    private static List<String> broken(List<String> results) {
        return results.stream().filter(r -> !r.isEmpty()).toList();
    }

    private static String run(
            Scenario s, String what, long seed, Operator.Habits habits, Function<Schedule, Chaos> chaos) {
        World world = new World(s, seed, chaos, Set.of(), habits);
        try {
            world.run();
            return "";
        } catch (RuntimeException | AssertionError e) {
            return s.name() + ", " + what + ": " + e.getMessage() + "\n  " + String.join("\n  ", world.lines());
        }
    }
}
