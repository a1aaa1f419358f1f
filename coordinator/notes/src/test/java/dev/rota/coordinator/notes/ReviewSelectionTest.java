package dev.rota.coordinator.notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReviewSelectionTest {
    private static final String ODD = "Mind the compatibility of the journal format when you upgrade.";
    private static final Assumptions FACTS = new Assumptions(Map.of("storage", "mnesia", "container", "no"));
    private static final VersionHop HOP = new VersionHop(Version.parse("1.0"), Version.parse("2.0"));

    @ParameterizedTest
    @CsvSource({
        "Update the SQL schema,1",
        "MySQL new schema,1",
        "Node name in the container image,1",
        "Node name of the container image,1",
        "Changes outside of Docker,0",
        "MySQL is now required,0",
        "New default database: MySQL,0",
        "SQL and clustering,0",
        "Without Docker,0",
        "Docker and packages,0"
    })
    void onlyAKnownFactHidesASection(String heading, int hidden) {
        String text = "## " + heading + "\n\n" + ODD;

        assertThat(select(text, FACTS).hidden()).isEqualTo(hidden);
        assertThat(select(text, Assumptions.none()).hidden()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The migration cannot be reverted.",
                "If you use gossip, all nodes must be stopped.",
                "Mind the compatibility of the Mnesia format when you upgrade."
            })
    void aHeadingNeverHides(String sentence) {
        assertThat(select("## SQL\n\n" + sentence, FACTS).passages())
                .extracting(ReviewSelection.Shown::text)
                .containsExactly(sentence);
    }

    @Test
    void showsAShortNoteInFullAndWholeParagraphsOfALongOne() {
        String paragraph = "It is faster.\n".repeat(8) + ODD + "\nIt is smaller.";
        String text = paragraph + "\n\n## More\n\n" + ODD;

        assertThat(select(text, FACTS).passages())
                .extracting(ReviewSelection.Shown::text)
                .containsExactly("# 2.0\n\n" + text);
        assertThat(select(text + "\n\nThanks.".repeat(20), FACTS).passages())
                .extracting(ReviewSelection.Shown::text)
                .containsExactly(paragraph, ODD);
    }

    @Test
    void theExcerptOfAShortNoteHasItsListedParagraphsAndItsBans() {
        String ban = "All nodes must be stopped.";

        assertThat(select("## A\n\nIt is faster.\n" + ODD + "\n\n## B\n\nThanks.\n\n## C\n\n" + ban, FACTS)
                        .passages())
                .extracting(ReviewSelection.Shown::excerpt)
                .containsExactly("It is faster.\n" + ODD + "\n\n" + ban);
    }

    @Test
    void stepsForContainersAreLeftOutAndThoseForProgrammersAreOne() {
        ParsedNotes notes = notes(
                "## Docker\n\nYou must rename the volume.\n\n## Room API\n\nYou must update your client.\n\n## Login hooks\n\nYou must update your modules.");

        assertThat(new NotesReader(RecipePhrases.general("shop"))
                        .read(notes, HOP, FACTS)
                        .findings())
                .filteredOn(f -> f.kind() == Finding.Kind.ACTION)
                .extracting(f -> f.action().orElseThrow().summary())
                .containsExactly("Room API; Login hooks");
    }

    @Test
    void aStepThatRefersToAProblemNamesItsSection() {
        ParsedNotes notes =
                notes("## Old clients cannot log in\n\nTo solve that problem, you must enable the option `legacy`.");

        assertThat(new NotesReader(RecipePhrases.general("shop"))
                        .read(notes, HOP, FACTS)
                        .findings())
                .filteredOn(f -> f.kind() == Finding.Kind.ACTION)
                .extracting(f -> f.action().orElseThrow().summary())
                .containsExactly(
                        "Old clients cannot log in: To solve that problem, you must enable the option 'legacy'.");
    }

    private static ReviewSelection select(String text, Assumptions facts) {
        return ReviewSelection.of(RecipePhrases.general("shop"), notes(text), HOP, facts);
    }

    private static ParsedNotes notes(String text) {
        return ParsedNotes.of(List.of(SourceText.of("2.0.md", "# 2.0\n\n" + text + "\n")));
    }
}
