package dev.rota.coordinator.notes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** Bans, version floors and harmless lookalikes, as different projects would word them. */
class WordingTest {
    private static final NotesReader READER = new NotesReader(RecipePhrases.general("demo"));

    /** {@code stop}: soft is forbidden. {@code go}: it is not. {@code shown}: a ban that must at least be listed. */
    @ParameterizedTest
    @CsvFileSource(resources = "/notes/wordings.tsv", delimiter = '\t', quoteCharacter = '\0', maxCharsPerColumn = 1000)
    void wording(String expected, String text) {
        NotesReading reading = read("2.3.0", "2.4.0", "# Demo 2.4.0\n\n" + text.translateEscapes() + "\n");
        boolean shown = expected.equals("shown") && !reading.review().isEmpty();

        assertThat(reading.verdict().forbidsSoft() || shown)
                .as("%s: %s", text, reading.verdict().reasons())
                .isEqualTo(!expected.equals("go"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.8.4  | 3.8.5  | Rolling upgrades work only from 3.8.5.
            3.8.9  | 3.8.10 | Nodes must run at least 3.8.10 before a rolling upgrade.
            3.7.12 | 3.8.0  | If you upgrade from 3.7 or earlier, stop all nodes.
            3.7.12 | 3.8.0  | Upgrading from a version prior to 3.8 requires downtime.
            3.8.5  | 3.8.6  | Upgrades from <= 3.8.5 require downtime.
            3.8.4  | 3.8.5  | Upgrades from < 3.8.5 require downtime.
            3.7.8  | 3.7.9  | Rolling upgrades are supported from 3.7.9+ or 3.8.2+.
            3.8.1  | 3.8.2  | Rolling upgrades are supported from 3.7.9+ or 3.8.2+.
            3.8.6  | 3.8.7  | 3.9.0 nodes can run alongside 3.8.7 or later 3.8.x nodes.
            3.7.4  | 3.8.0  | A rolling upgrade from 3.8.x to 3.9.0 is supported.
            3.7.0  | 3.8.0  | Rolling upgrades that skip a minor version are not supported.
            3.6.1  | 3.8.1  | From versions between 3.6.0 and 3.7.5, the upgrade requires downtime.
            """)
    void comparesVersionsAsNumbers(String tooOld, String newEnough, String sentence) {
        String note = "# Demo 3.9.0\n\n" + sentence + "\n";

        assertThat(read(tooOld, "3.9.0", note).verdict().forbidsSoft()).isTrue();
        assertThat(read(newEnough, "3.9.0", note).verdict().forbidsSoft()).isFalse();
    }

    @Test
    void theProcedureForMajorReleasesDoesNotStopAPatchRelease() {
        String note = "# Upgrading\n\n## Upgrading to a major release\n\nStop all nodes.\n";

        assertThat(read("2.3.0", "3.0.0", note).verdict().forbidsSoft()).isTrue();
        assertThat(read("2.3.0", "2.4.0", note).verdict().forbidsSoft()).isTrue();
        assertThat(read("2.3.0", "2.3.1", note).verdict().forbidsSoft()).isFalse();
        assertThat(read("2.3.0", "2.3.1", note).review()).isNotEmpty();
    }

    @Test
    void noMixtureOfWordsAndMarkupMakesTheReaderFail() throws IOException {
        List<String> words = new ArrayList<>(List.of(Files.readString(Path.of("src/test/resources/notes/wordings.tsv"))
                .split("\\s+", -1)));
        List<String> marks = List.of(
                "\n",
                "\n\n",
                "\n# ",
                "\n== ",
                "\n- ",
                "\n1. ",
                "\n| ",
                "|",
                "`",
                "\n```\n",
                "\n----\n",
                "'",
                "n't",
                ".",
                ":",
                "(",
                ")",
                "<",
                "<=",
                "+",
                "v",
                "2.",
                ".x",
                "2.4.0",
                "99999999999.1",
                "<h2>",
                "</p>",
                "{{<",
                "version_",
                "/",
                "-");
        Random random = new Random(34);
        for (int i = 0; i < 3_000; i++) {
            StringBuilder text = new StringBuilder();
            int at = 0;
            for (int n = random.nextInt(60); n >= 0; n--) {
                at = random.nextInt(4) == 0 ? random.nextInt(words.size()) : (at + 1) % words.size();
                text.append(random.nextInt(5) == 0 ? marks.get(random.nextInt(marks.size())) : words.get(at));
                text.append(random.nextInt(8) == 0 ? "" : " ");
            }
            String name = List.of("2.4.0.md", "a.rst", "a.adoc", "a.html", "a.mdx", "NEWS")
                    .get(i % 6);
            SourceText note = SourceText.of(name, text.toString());
            VersionHop hop = new VersionHop(Version.parse("2.3.0"), Version.parse("2.4.0"));
            assertThatCode(() -> assertThat(READER.read(List.of(note), hop, Assumptions.none())
                                    .review())
                            .allMatch(passage -> passage.lastLine() <= note.lines()))
                    .as("%s: %s", name, text)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void aFloorIsCitedWithTheInstalledRelease() {
        NotesVerdict verdict = read("2.3.0", "2.4.0", "# 2.4.0\n\nRolling upgrades are supported from 2.3.6.\n")
                .verdict();

        assertThat(verdict.reasons().get(0).sentence()).endsWith("a release newer than 2.3.0");
        assertThat(verdict.evidence().map(Finding::place)).contains("notes.md:3");
    }

    @Test
    void aGeneralPermissionDoesNotLiftACaveatOfTheRelease() {
        String caveat = "## 2.4.0\n\nQuotas are not available in a mixed-version cluster.\n\n";
        String permission = "Rolling upgrades are supported.\n\n";
        String older = "## 2.3.0\n\nFaster.\n";

        assertThat(read("2.3.0", "2.4.0", permission + caveat + older).verdict().forbidsSoft())
                .isTrue();
        assertThat(read("2.3.0", "2.4.0", caveat + permission + older).verdict().forbidsSoft())
                .isFalse();
    }

    @Test
    void aFullStopBesideARollingProcedureIsAChoice() {
        String rolling = "## Rolling upgrade\n\nUpgrade the nodes one by one.\n\n";
        String offline = "## Offline upgrade\n\n1. Stop all nodes.\n2. Start them.\n";

        assertThat(read("2.3.0", "2.4.0", "# 2.4.0\n\n" + rolling + offline)
                        .verdict()
                        .forbidsSoft())
                .isFalse();
        assertThat(read("2.3.0", "2.4.0", "# 2.4.0\n\n" + offline).verdict().forbidsSoft())
                .isTrue();
    }

    @Test
    void aPermissionForExactlyTheHopOutranksAGeneralProcedureButNoBan() {
        String releases = "\n\n## 2.4.0\n\nA rolling upgrade from 2.3 to 2.4 is supported.\n\n## 2.3.0\n\nFaster.\n";
        assertThat(read("2.3.0", "2.4.0", "Stop all nodes." + releases)
                        .verdict()
                        .forbidsSoft())
                .isFalse();
        assertThat(read("2.2.0", "2.3.0", "Stop all nodes." + releases)
                        .verdict()
                        .forbidsSoft())
                .isTrue();
        for (String ban : List.of(
                "All nodes must be stopped.",
                "If you use quotas, stop all nodes.",
                "Rolling upgrades are not supported.")) {
            assertThat(read("2.3.0", "2.4.0", ban + releases).verdict().forbidsSoft())
                    .as(ban)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.9.0 | 2.9.0 | 3.0.0 | Rolling upgrades are only supported between adjacent major versions.
            2.2.0 | 2.3.0 | 2.4.0 | A rolling upgrade is possible only between consecutive minor releases.
            2.2.0 | 2.3.0 | 2.4.0 | Rolling upgrades are supported one minor version at a time.
            2.2.0 | 2.3.0 | 2.4.0 | Upgrades that jump two or more minor versions are not supported.
            """)
    void comparesTheDistanceOfAHop(String tooOld, String newEnough, String to, String sentence) {
        assertThat(read(tooOld, to, sentence).verdict().forbidsSoft()).isTrue();
        assertThat(read(newEnough, to, sentence).verdict().forbidsSoft()).isFalse();
    }

    @Test
    void aCodenameStandsForTheSeriesThatTheNoteTiesItTo() {
        String note =
                "# 3.0.0\n\n## Upgrading from Heron\n\nHeron v2.3.z is old. Stop all nodes.\n\n## Upgrading from Ibis\n\nInstall the packages over 2.4 (Ibis).\n";
        assertThat(read("2.3.1", "3.0.0", note).verdict().forbidsSoft()).isTrue();
        assertThat(read("2.4.1", "3.0.0", note).verdict().forbidsSoft()).isFalse();
        assertThat(read("2.4.1", "3.0.0", note.replace("v2.3.z ", "")).verdict().forbidsSoft())
                .isTrue();
    }

    @Test
    void rollingUpgradesThatALaterReleaseIntroducesAreNotPossibleBefore() {
        String note = "## 2.5.0\n\nDemo 2.5.0 introduces rolling upgrades.\n\n## 2.4.0\n\nFaster.\n";
        assertThat(read("2.3.0", "2.4.0", note).verdict().forbidsSoft()).isTrue();
        assertThat(read("2.5.0", "2.6.0", note).verdict().forbidsSoft()).isFalse();
    }

    @Test
    void theTextOfACrossReferenceIsRead() {
        SourceText note = SourceText.of("notes.adoc", "== 2.4.0\n\nYou cannot do a <<procedure,rolling upgrade>>.\n");
        VersionHop hop = new VersionHop(Version.parse("2.3.0"), Version.parse("2.4.0"));
        assertThat(READER.read(List.of(note), hop, Assumptions.none()).verdict().forbidsSoft())
                .isTrue();
    }

    @Test
    void aBanPhraseOfARecipeIsNotSetAside() {
        NotesReader reader = new NotesReader(new RecipePhrases(Set.of("demo"), List.of("cold swap"), List.of(), false));
        SourceText note = SourceText.of("notes.md", "# 2.4.0\n\n## Features\n\n- A new store, by cold swap.\n");
        VersionHop hop = new VersionHop(Version.parse("2.3.0"), Version.parse("2.4.0"));

        assertThat(reader.read(List.of(note), hop, Assumptions.none()).verdict().outcome())
                .isEqualTo(NotesVerdict.Outcome.FULL_STOP);
    }

    private static NotesReading read(String from, String to, String note) {
        return READER.read(
                List.of(SourceText.of("notes.md", note)),
                new VersionHop(Version.parse(from), Version.parse(to)),
                Assumptions.none());
    }
}
