package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.recipe.Recipe;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeRecipeTest {
    private static final Recipe RECIPE =
            Recipes.load(null).find(Recipes.COMPOSE).orElseThrow();

    @ParameterizedTest
    @CsvSource({
        "Support for Python 3.8 has been dropped., true",
        "The minimum version of Node.js is now 20., true",
        "Python 3.8 and PostgreSQL 12 are no longer supported., false",
        "Custom modules require Python 3.10., false",
        "Run the Python script first., false"
    })
    void anImageAnswersOnlyTheNotesAboutItsInterpreter(String note, boolean needless) {
        assertThat(RECIPE.upgrades().needless().stream().anyMatch(rule -> note.matches(rule.pattern())))
                .isEqualTo(needless);
    }

    /** A window would otherwise reserve the phases' time-outs for a first upgrade. */
    @Test
    void everyPhaseHasAnEstimate() {
        assertThat(Stream.concat(RECIPE.phases().values().stream(), RECIPE.rollback().values().stream()))
                .allMatch(phase -> phase.estimate().isPresent());
    }
}
