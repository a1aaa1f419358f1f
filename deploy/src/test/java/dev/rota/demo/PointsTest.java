package dev.rota.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PointsTest {
    private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();

    @ParameterizedTest
    @CsvSource({"sample, ${root}", "ejabberd, ${erlang_node}", "nextcloud, ${node.name}"})
    void everyPhaseOfTheTurnBeginsAndEndsWithAPoint(String product, String place, @TempDir Path directory)
            throws IOException {
        Points points = new Points(REPOSITORY, directory, product, place, text -> text);
        Path file = points.recipes().resolve(product + ".yaml");
        Recipe with = RecipeLoader.load(Files.readString(file), file.toString());
        Recipe without = Recipes.load(null).find(product).orElseThrow();

        assertThat(with.execution().scripts()).isEqualTo(without.execution().scripts());
        assertThat(with.phases().keySet()).isEqualTo(without.phases().keySet());
        for (Phase phase : with.phases().keySet()) {
            assertThat(with.phase(phase, false).orElseThrow().actions())
                    .as(phase.label())
                    .hasSize(without.phase(phase, false).orElseThrow().actions().size() + 2);
        }
        assertThat(with.rollback()).isEqualTo(without.rollback());
    }
}
