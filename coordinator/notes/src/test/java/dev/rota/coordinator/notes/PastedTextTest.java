package dev.rota.coordinator.notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Text that was pasted from a PDF means what it meant there. */
class PastedTextTest {
    private static final NotesReader READER = new NotesReader(RecipePhrases.general("demo"));

    /** Breaks the bans of the wordings where a pattern matches: at a sample of the places, or at all with {@code -Dpasted.step=1}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            notes.txt | '(?<![.]) '           | \\n
            notes.txt | '(?<![.]) '           | \\n\\n
            notes.md  | '(?<![.]) '           | \\n\\n
            notes.txt | '(?<![.]) '           | \\n\\f
            notes.txt | '(?<![.]) '           | \\nDemo 3.0 Release Notes\\nPage 3 of 12\\n
            notes.md  | '(?<![.]) '           | \\n\\n    Acme Inc. All rights reserved.\\n\\n- 3 -\\n\\fAdministration Guide\\n\\n
            notes.txt | (?<=[a-z]{2})(?=[a-z]{3})     | -\\n
            notes.txt | (?<=[a-z]{2})(?=[a-z]{3})     | \u00ad\\n\\n
            notes.txt | (?<=[a-z]-)(?=[a-z])          | \\n
            notes.txt | fi                            | \ufb01
            notes.txt | ffl                           | \ufb04
            """)
    void noBreakHidesABan(String file, String pattern, String replacement) throws IOException {
        int step = Integer.getInteger("pasted.step", 13);
        List<String> broken = new ArrayList<>();
        for (String ban : bans()) {
            Pattern.compile(pattern)
                    .matcher(ban)
                    .results()
                    .forEach(at -> broken.add(
                            ban.substring(0, at.start()) + replacement.translateEscapes() + ban.substring(at.end())));
        }

        assertThat(IntStream.iterate(0, i -> i < broken.size(), i -> i + step).mapToObj(broken::get))
                .isNotEmpty()
                .allMatch(text -> forbids(file, "Demo 2.4.0\n==========\n\nHere is the news. " + text + "\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- Clients reconnect to the\n  server of Demo faster",
                "- A plugin for the clients of Demo",
                "Changes for the clients of Demo"
            })
    void aLineWithoutAFullStopIsNotTheStartOfTheNextBan(String line) throws IOException {
        assertThat(bans().stream().filter(ban -> ban.matches("(Demo|Version|v?\\d).*")))
                .isNotEmpty()
                .allMatch(ban -> forbids("notes.md", "# Demo 2.4.0\n\n" + line + "\n\n" + ban + "\n"));
    }

    private static List<String> bans() throws IOException {
        try (Stream<String> rows = Files.lines(Path.of("src/test/resources/notes/wordings.tsv"))) {
            return rows.filter(row -> row.matches("stop\t\\p{Alpha}[^\\\\|]*"))
                    .map(row -> row.substring(row.indexOf('\t') + 1))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "You need not\n\nstop all nodes.",
                "There is no\nPage 2\n\fDemo Release Notes\nneed to stop all nodes.",
                "No down-\ntime is required. A zero-\ndowntime upgrade is possible.",
                "The no-\ntice says that a rolling upgrade is supported."
            })
    void aBreakMakesNoBan(String text) {
        assertThat(forbids("notes.txt", "Demo 2.4.0\n==========\n\n" + text + "\n"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Version 2.5.0\n\nFaster.\n\f## 2.4.0\n\nBAN\n",
                "Version 2.5.0\n\n- Fixed the sign in\n\nVersion 2.4.0\n\nBAN\n",
                "Version 2.5.0\n\nSupport for signing in\n\nVersion 2.4.0\n\ndemo does not support a rolling upgrade.\n",
                "Version 2.5.0\n\nFaster.\n\nPage 1\n\fDemo 2.4.0 Release Notes\n\nBAN\n",
                "Version 2.4.0\n\nFaster.\n\nVersion 3.0\n1\n\fBAN\n\nVersion 2.3.0\n\nSmaller.\n\nVersion 3.0\n2\n\f",
                "Version 2.5.0\n\nRolling upgrade: no\n\fVersion 2.4.0\n\nRolling upgrade: no\n\f",
                "Version 2.4.0\n\n- Fixed a crash of clients on reconnect\n\ndemo does not support a rolling upgrade.\n",
                "Version 2.4.0\n\n\u2022 A rolling upgrade of the\ncluster is\n\n7\n\nnot supported.\n"
            })
    void titlesAndEntriesStayApart(String text) {
        assertThat(forbids("notes.txt", text.replace("BAN", "A rolling upgrade is not supported.")))
                .isTrue();
    }

    @Test
    void aBanAcrossPagesIsCitedAtItsOwnLines() {
        Finding ban = read(
                        "notes.txt", "Demo 2.4.0\n\nA rolling up-\n\nPage 1\n\fDemo Guide\n\ngrade is not supported.\n")
                .verdict()
                .evidence()
                .orElseThrow();

        assertThat(ban.kind()).isEqualTo(Finding.Kind.BAN);
        assertThat(List.of(ban.firstLine(), ban.lastLine())).containsExactly(3, 8);
    }

    private static boolean forbids(String file, String text) {
        return read(file, text).verdict().forbidsSoft();
    }

    private static NotesReading read(String file, String text) {
        return READER.read(
                List.of(SourceText.of(file, text)),
                new VersionHop(Version.parse("2.3.0"), Version.parse("2.4.0")),
                Assumptions.none());
    }
}
