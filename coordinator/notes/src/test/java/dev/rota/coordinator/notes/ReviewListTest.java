package dev.rota.coordinator.notes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.notes.text.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator is asked to read. */
class ReviewListTest {
    private static final VersionHop HOP = new VersionHop(Version.parse("2.3.0"), Version.parse("2.4.0"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            upgrading     | Think twice before you upgrade a busy cluster.
            compatibility | Nodes of this version keep to themselves among older nodes.
            data-format   | The journal has a new layout, which every node must adopt.
            stopping      | Have a word with your users about the downtime.
            """)
    void listsWhatNoRuleExplains(String topic, String sentence) {
        NotesReading reading = read("# 2.4.0\n\nFaster start.\n\n" + sentence + "\n");

        assertThat(reading.verdict().forbidsSoft()).isFalse();
        assertThat(reading.review())
                .extracting(ReviewPassage::place, ReviewPassage::topic, ReviewPassage::quote)
                .containsExactly(tuple("notes.md:5", topic, sentence));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Stop all background workers before running the cleanup command.",
                "In 1.4, a rolling upgrade is not possible.",
                "Rolling upgrades are supported. Quotas are not available in a mixed-version cluster.",
                "Rolling upgrades are supported from 2.2 onwards.",
                "Alternatively, you can shut down all nodes.",
                "Enabling encryption requires downtime.",
                "A major upgrade that skips a major version requires downtime.",
                "Stop Demo, install the package and start Demo."
            })
    void listsBansThatWereSetAside(String text) {
        NotesReading reading = read("# 2.4.0\n\n" + text + "\n");

        assertThat(reading.verdict().forbidsSoft()).isFalse();
        assertThat(reading.review()).extracting(ReviewPassage::place).containsExactly("notes.md:3");
    }

    @Test
    void leavesOutChangelogLinesOtherReleasesAndWhatIsUnderstood() {
        String note = """
                # 2.4.0

                Rolling upgrades are supported.

                ## Fixes

                - Fixed a crash when a node stops.
                - The log format has a new field.
                - Upgraded the parser to 1.2.
                - Servers must have a name.

                # 2.2.0

                Think twice before you upgrade a busy cluster.
                """;

        assertThat(read(note).review()).isEmpty();
        assertThat(read("# 2.4.0\n\nUpgrading requires a cluster shutdown.\n").review())
                .isEmpty();
    }

    @Test
    void mergesNeighboursWithinASectionAndPutsTheMostSuspiciousFirst() {
        String note = """
                # 2.4.0

                ## Storage

                Think twice before you upgrade a busy cluster.

                The journal has a new layout, which every node must adopt.

                ## Transport

                A 2.3 relay cannot parse the batches of a 2.4 relay.
                """;

        assertThat(read(note).review()).extracting(ReviewPassage::place).containsExactly("notes.md:11", "notes.md:5-7");
    }

    @Test
    void isNotCutOff() {
        String section = "## Topic\n\nThink twice before you upgrade a busy cluster.\n\n";

        assertThat(read("# 2.4.0\n\n" + section.repeat(40)).review()).hasSize(40);
    }

    @Test
    void saysThatNotesAreMissing() {
        assertThat(read().review()).extracting(ReviewPassage::topic).containsExactly(ReviewPassage.MISSING_NOTES);
        assertThat(read("# Changes\n\n## 2.2.0\n\nFaster.\n\n## 2.1.0\n\nSmaller.\n")
                        .review())
                .singleElement()
                .extracting(ReviewPassage::quote)
                .isEqualTo("release notes are missing: no note is about the upgrade from 2.3.0 to 2.4.0");
    }

    @Test
    void putsUnreadableNotesFirst() {
        NotesReading reading = read(
                SourceText.of("a.md", "# 2.4.0\n\nA 2.3 relay cannot parse the batches of a 2.4 relay.\n"),
                new Note.Unreadable("b.md", "is not text"));

        assertThat(reading.review()).extracting(ReviewPassage::place).containsExactly("b.md", "a.md:3");
        assertThat(reading.review().get(0).topic()).isEqualTo(ReviewPassage.SKIPPED_NOTE);
    }

    @Test
    void listsAnIncludeThatWasNotRead() {
        NotesReading reading = read(SourceText.of("a.adoc", "= Demo 2.4.0\n\nFaster.\n\ninclude::more.adoc[]\n"));

        assertThat(reading.review())
                .extracting(ReviewPassage::place, ReviewPassage::topic)
                .containsExactly(tuple("a.adoc:5", ReviewPassage.SKIPPED_NOTE));
    }

    @Test
    void aPassageThatIntroducesAListIncludesItsItems() {
        assertThat(read("# 2.4.0\n\nThink twice before you upgrade if you use:\n\n- quotas\n- lanes\n")
                        .review())
                .extracting(ReviewPassage::place)
                .containsExactly("notes.md:3-6");
    }

    private static NotesReading read(String text) {
        return read(SourceText.of("notes.md", text));
    }

    private static NotesReading read(Note... notes) {
        return new NotesReader(RecipePhrases.general("demo")).read(List.of(notes), HOP, Assumptions.none());
    }
}
