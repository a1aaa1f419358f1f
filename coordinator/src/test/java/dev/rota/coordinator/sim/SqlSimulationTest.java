package dev.rota.coordinator.sim;

import static dev.rota.coordinator.fixture.Installations.ADD;
import static dev.rota.coordinator.fixture.Installations.TIGHTEN;
import static dev.rota.coordinator.fixture.Installations.withSql;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.fixture.Situation;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rollouts with SQL steps break no safety rule under faults. */
class SqlSimulationTest {
    private static final int SEEDS = 40;

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    void noSampledSeedBreaksARule(Mode mode) {
        check(mode, Runs.sample(Runs.seeds(SEEDS)));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("core")
    void noSeedBreaksARule(Mode mode) {
        check(mode, Runs.seeds(SEEDS));
    }

    private static void check(Mode mode, List<Long> seeds) {
        Situation shop = withSql(ADD, TIGHTEN).mode(mode);
        Scenario scenario = Scenario.of("sql", shop.plan(), shop);
        assertThat(scenario.plan().evidence().sql()).hasSize(2);
        assertThat(seeds).allSatisfy(seed -> {
            Operator.Habits habits =
                    new Operator.Habits(seed % 3 == 0 ? 10 : 0, seed % 7 == 0 ? 5 : 0, seed % 5 < 2 ? 70 : 0);
            new World(scenario, seed, schedule -> Chaos.random(mode, schedule, (int) (seed % 8)), Set.of(), habits)
                    .run();
        });
    }
}
