package dev.rota.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.coordinator.plan.mode.ProductNotes;
import dev.rota.coordinator.plan.mode.ReviewReading;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.path.PathFinder;
import dev.rota.coordinator.plan.path.PathResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the reviewer of an application of the generic recipe is asked to read. */
class ApplicationNotesTest {
    private static final Recipes RECIPES = Recipes.load(null);
    private static final List<Note> NOTES = List.of(
            SourceText.of("github/2.1.0.md", """
                    # Welcome

                    Rename `DB_URL` in your compose file before upgrading. Version 2.2 will ignore it.
                    """),
            SourceText.of("github/2.1.1.md", """
                    ## What's Changed
                    * fix: a query was breaking the search
                    * chore(deps): upgrade vite to 5.4.1
                    * feat: a non-breaking change of the API

                    ## Breaking changes
                    None.
                    """),
            SourceText.of("github/2.2.0.md", """
                    ### :warning: Breaking Changes

                    - The endpoint `/foo` is gone.
                    - The port is 2283.

                    ### Features
                    - Dark mode
                    """),
            SourceText.of("github/2.2.1.md", """
                    ## Fixes
                    - fix(server)!: media is read from /data
                    - fix: a typo
                    - BREAKING: the user is 1000
                    """),
            SourceText.of("github/3.0.1.md", "A small release.\n\nThere are no breaking changes.\n"));

    private static List<String> passages(String product, String from, String to) {
        Recipe recipe = RECIPES.find(product).orElseThrow();
        Hop hop = ((PathResult.Found) PathFinder.find(
                        recipe, Version.parse(from), Version.parse(to), List.of(Version.parse(to)), List.of(), false))
                .hops()
                .get(0);
        return ReviewReading.of(
                        recipe, List.of(), new ProductNotes(recipe, NoteSource.of(NOTES)), hop, ReviewFacts.NONE)
                .passages()
                .stream()
                .map(p -> p.cited().place().replace("github/", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "2.0.1, 2.1.0, 2.1.0.md:1-3",
        "2.1.0, 2.1.1, ''",
        "2.1.1, 2.2.0, 2.2.0.md:1-4",
        "2.1.1, 2.2.1, 2.2.0.md:1-4 2.2.1.md:2 2.2.1.md:4",
        "2.2.1, 2.2.1.0.20260104, ''",
        "3.0.0, 3.0.1, ''",
        "2.2.1, 3.0.0, ''"
    })
    void onlyWhatTheReleasesOnTheWaySay(String from, String to, String expected) {
        assertThat(String.join(" ", passages("compose.app", from, to))).isEqualTo(expected);
    }

    @Test
    void theSharedProductStillListsMissingNotes() {
        assertThat(passages("compose", "2.2.1", "3.0.0")).contains(":0");
    }
}
