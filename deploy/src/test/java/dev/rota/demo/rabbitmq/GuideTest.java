package dev.rota.demo.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeLint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The guide "Write a recipe" and the recipe it writes. */
class GuideTest {
    private static final Path DOCUMENTS = Path.of("doc");
    private static final Path RECIPE = DOCUMENTS.resolve("examples/rabbitmq.yaml");

    @Test
    void theRecipeHasNeitherErrorsNorWarnings() {
        assertThat(RecipeLint.check(RECIPE)).isEmpty();
    }

    @Test
    void thePiecesOfTheGuideFormTheWholeRecipe() throws IOException {
        String guide = Files.readString(DOCUMENTS.resolve("how-to/write-a-recipe.md"));

        String pieces = Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(guide)
                .results()
                .map(piece -> piece.group(1))
                .collect(Collectors.joining());

        assertThat(pieces).isEqualTo(Files.readString(RECIPE));
    }
}
