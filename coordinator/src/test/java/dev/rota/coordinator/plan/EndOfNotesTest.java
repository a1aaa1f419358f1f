package dev.rota.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.coordinator.plan.mode.ProductNotes;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndOfNotesTest {
    private static final Recipes RECIPES = Recipes.load(null);

    @ParameterizedTest
    @CsvSource({
        "mattermost, 11.9 11.10, 11.11.0, true",
        "mattermost, 11.9 11.10, 11.10.3, false",
        "mattermost, 5.3.0 5.4.0, 5.4.1, false",
        "mattermost, 12.1 12.3, 12.2.0, false",
        "nextcloud, 29.0 30.0, 31.0.2, true",
        "nextcloud, 29.0 30.0, 30.0.4, false",
        "ejabberd, 19.05 19.08, 19.09, false",
        "redis, 7.0 7.2, 7.4.0, false"
    })
    void onlyALaterSeriesThatShouldHaveNotesIsPastTheirEnd(
            String product, String releases, String target, boolean ends) {
        Recipe recipe = RECIPES.find(product).orElseThrow();
        String note = releases.replaceAll("(\\S+) ?", "## Upgrading to $1\n\nNothing to do.\n\n");
        ProductNotes notes = new ProductNotes(recipe, NoteSource.of(List.of(SourceText.of("notes.md", note))));

        assertThat(notes.endBefore(recipe, List.of(), Version.parse(target)).isPresent())
                .isEqualTo(ends);
    }
}
