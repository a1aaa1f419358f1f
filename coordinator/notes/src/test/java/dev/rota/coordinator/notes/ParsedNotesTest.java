package dev.rota.coordinator.notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.NotesVerdict.Outcome;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.coordinator.notes.text.Whitespace;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsedNotesTest {
    private static final VersionHop HOP = new VersionHop(Version.parse("2.3.0"), Version.parse("2.4.0"));
    private static final String BAN = "All nodes must be stopped for this upgrade.\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.html | <p>A rolling upgrade is <em>not</em> possible.</p>
            a.html | <p>Read on.</b> A rolling&nbsp;upgrade isn&rsquo;t possible.
            a.html | <script type="text/x-template"><li>A rolling upgrade is not possible.</li></script>
            a.adoc | WARNING: A xref:rolling.adoc[rolling upgrade] is *not* possible.
            a.adoc | .A rolling upgrade is not possible
            a.mdx  | <Warning>A rolling upgrade is not possible.</Warning>
            a.mdx  | <Alert text="A rolling upgrade is not possible." />
            a.md   | :::danger A rolling upgrade is not possible.
            a.md   | {{% alert color="warning" %}}A rolling upgrade is not possible.{{% /alert %}}
            a.md   | {% include warning.html content="A rolling upgrade is not possible." %}
            a.md   | <!-- comment --> A rolling upgrade is not possible.
            a.rst  | .. [1] A rolling upgrade is not possible.
            """)
    void aBanInMarkupIsFoundAndQuotedExactly(String name, String line) {
        NotesReading reading = read(notes(SourceText.of(name, "\n\n" + line + "\n")));

        assertThat(reading.verdict().outcome()).isEqualTo(Outcome.FULL_STOP);
        Finding ban = reading.verdict().evidence().orElseThrow();
        assertThat(ban.firstLine()).isEqualTo(3);
        assertThat(ban.quote()).contains("possible");
        assertThat(Whitespace.fold(line)).contains(ban.quote());
    }

    @Test
    void aCollectionKeepsWhatMayConcernTheHop() {
        ParsedNotes all = notes(
                SourceText.of("2.4.0.md", "Faster.\n"),
                SourceText.of("2.1.0.md", "Needs library 1.2.4.\n\n" + BAN),
                SourceText.of("2.5.0.md", "Unlike in 2.4.0. " + BAN),
                SourceText.of("2.6.0.md", BAN + "## Compatibility with 2.4\nGood.\n"),
                SourceText.of("post.md", "---\ntitle: Version 2.2.0\n---\n" + BAN),
                SourceText.of("amqp-1.0.md", "A protocol.\n"),
                SourceText.of("guide.md", "Back up.\n\n## Upgrading to 2.0\n" + BAN));

        ParsedNotes kept = all.concerning(HOP);

        assertThat(kept.documents())
                .extracting(document -> document.source().path())
                .containsExactly("2.4.0.md", "2.6.0.md", "amqp-1.0.md", "guide.md");
        assertThat(read(kept).verdict().forbidsSoft()).isFalse();
    }

    @Test
    void anEarlierNoteCountsOnlyWhereItNamesTheHop() {
        Note harmless = SourceText.of("2.2.0.md", BAN + "\nThe old framing goes away in 2.4.0.\n");
        Note announcing = SourceText.of("2.2.0.md", "A rolling upgrade to 2.4.0 is not possible.\n");

        assertThat(read(notes(harmless).concerning(HOP)).verdict().forbidsSoft())
                .isFalse();
        assertThat(read(notes(announcing).concerning(HOP)).verdict().forbidsSoft())
                .isTrue();
    }

    @Test
    void includesAndSkippedFilesAreListedUnlessTheyAreOfAnotherRelease() {
        ParsedNotes notes = notes(
                SourceText.of("doc/a.adoc", """
                        == 2.4.0
                        include::missing.adoc[]
                        include::../parts/present.adoc[]

                        == 2.2.0
                        include::old.adoc[]
                        """),
                SourceText.of("parts/present.adoc", "Text.\n"),
                SourceText.of("2.4.0.pdf.rota-skipped.txt", "unknown type\n"),
                SourceText.of("2.2.0.pdf.rota-skipped.txt", "unknown type\n"));

        assertThat(notes.skipped()).hasSize(4);
        assertThat(notes.concerning(HOP).skipped(HOP))
                .extracting(ParsedNotes.Skipped::sentence)
                .containsExactly(
                        "2.4.0.pdf was not imported: unknown type",
                        "doc/a.adoc:2 includes a file that was not read: missing.adoc");
        assertThat(notes.problems()).isEmpty();
    }

    private static ParsedNotes notes(Note... notes) {
        return ParsedNotes.of(List.of(notes));
    }

    private static NotesReading read(ParsedNotes notes) {
        return new NotesReader(new RecipePhrases(Set.of("quillbus"), List.of(), List.of(), false))
                .read(notes, HOP, Assumptions.none());
    }
}
