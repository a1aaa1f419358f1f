package dev.rota.coordinator.plan.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Situation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How long the phases of a plan may well take. */
class PhaseAllowanceTest {
    private static final Plan PLAN =
            Situation.of("shop", "23.01", "23.04", "n1", "n2").plan();

    private static SortedMap<Phase, Duration> allowed(Recipe recipe, DurationBounds longest) {
        return PhaseAllowance.of(PLAN, recipe, longest);
    }

    private static Recipe shop(String estimateOfStart) {
        return Situation.recipe("shop", text -> text.replace("  start:\n", "  start:\n" + estimateOfStart));
    }

    private static DurationBounds took(Phase phase, int seconds) {
        return new DurationBounds(
                new TreeMap<>(Map.of(phase, Duration.ofSeconds(seconds))), Optional.of(Duration.ofSeconds(2)));
    }

    @Test
    void withoutAnythingElseAPhaseMayTakeUpToItsLimit() {
        assertThat(allowed(shop(""), DurationBounds.NONE))
                .containsEntry(Phase.START, Duration.ofSeconds(30))
                .containsEntry(Phase.STOP, Duration.ofSeconds(20));
    }

    @Test
    void theRecipesEstimateCountsTwice() {
        assertThat(allowed(shop("    estimate: 8s\n"), DurationBounds.NONE))
                .containsEntry(Phase.START, Duration.ofSeconds(16));
    }

    @Test
    void whatWasMeasuredCountsFirstAndTheLimitBoundsIt() {
        Recipe shop = shop("    estimate: 8s\n");

        assertThat(allowed(shop, took(Phase.START, 5))).containsEntry(Phase.START, Duration.ofSeconds(5));
        assertThat(allowed(shop, took(Phase.START, 500))).containsEntry(Phase.START, Duration.ofSeconds(30));
    }

    /** It waits a second and must hold for three; that long again, or what was measured, until the node is well. */
    @Test
    void theHealthGateBelongsToVerify() {
        assertThat(allowed(shop(""), DurationBounds.NONE)).containsEntry(Phase.VERIFY, Duration.ofSeconds(8));
        assertThat(allowed(shop(""), took(Phase.START, 1))).containsEntry(Phase.VERIFY, Duration.ofSeconds(6));
    }
}
