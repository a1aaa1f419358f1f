package dev.rota.coordinator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Vault;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades of a product with a quorum, while members die, the leader moves, and agents and coordinators fail. */
class QuorumSimulationTest {
    private static final int SEEDS = 600;
    private static final List<Then> POLICIES = List.of(Then.HOLD, Then.ROLLBACK_NODE, Then.ROLLBACK_ALL);

    private record Setup(Scenario scenario, List<String> strangers) {}

    private static final List<Setup> SETUPS = List.of(
            setup("soft", Vault.of(3).recipeText(Vault::finalizing)),
            setup("asking", Vault.of(3).recipeText(Vault::asking)),
            setup("parallel", Vault.of(5).recipeText(Vault::finalizing).bounds(2, 1)),
            setup("some", Vault.of(5).recipeText(Vault::finalizing).ask(Vault.excluding("n2"))),
            setup("full-stop", Vault.of(3).recipeText(Vault::finalizing).mode(Mode.FULL_STOP)),
            stranger());

    private static Setup setup(String name, Situation situation) {
        return new Setup(Scenario.of(name, situation.plan(), situation), List.of());
    }

    private static Setup stranger() {
        Situation s = Vault.of(4).recipeText(Vault::listingVoters);
        Map.copyOf(s.inputs().observations())
                .forEach((node, o) -> s.see(node, Vault.answering(o, "n4", "", "n1", "n2", "n3", "n4", "gone")));
        return new Setup(Scenario.of("stranger", s.plan(), s), List.of("vault@gone"));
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

    @Test
    void withoutTheQuorumRuleTheSimulationSeesTheOutage() {
        Setup unguarded = setup("unguarded", Vault.of(3).recipeText(t -> t.replace("quorum: majority\n", "")));

        assertThat(Runs.seeds(60).stream().map(seed -> run(unguarded, unguarded.scenario(), seed, 0)))
                .anyMatch(result -> result.contains("16 the quorum is kept"));
    }

    @Test
    void withoutTheQuorumRuleAFullStopNeverComesBack() {
        Setup unguarded = setup(
                "unguarded",
                Vault.of(3).recipeText(t -> t.replace("quorum: majority\n", "")).mode(Mode.FULL_STOP));

        assertThat(run(unguarded, unguarded.scenario(), 1, 0))
                .startsWith("unguarded-3, seed 1: ends: still")
                .doesNotContain("begins r1/n1.start");
    }

    private static void check(List<Long> seeds) {
        List<String> results = Runs.inParallel("quorum", seeds, seed -> {
            Setup setup = SETUPS.get((int) (seed % SETUPS.size()));
            Scenario s = setup.scenario().with((int) (seed / 6 % 2), POLICIES.get((int) (seed / 12 % POLICIES.size())));
            return run(setup, s, seed, (int) (seed / 36 % 6));
        });

        assertThat(results.stream().filter(r -> !r.isEmpty())).isEmpty();
    }

    private static String run(Setup setup, Scenario s, long seed, int faults) {
        Operator.Habits habits =
                new Operator.Habits(seed % 5 == 0 ? 10 : 0, seed % 7 == 0 ? 5 : 0, seed % 13 < 5 ? 70 : 0);
        World world = new World(s, seed, schedule -> Chaos.random(s.plan().mode(), schedule, faults), Set.of(), habits)
                .withQuorum(2, setup.strangers());
        try {
            world.run();
            return "";
        } catch (RuntimeException | AssertionError e) {
            return s.name() + ", seed " + seed + ": " + e.getMessage() + "\n  " + String.join("\n  ", world.lines());
        }
    }
}
