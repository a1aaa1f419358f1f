package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code notes evaluate --score}. */
class NotesScoreTest {
    private static final String HEADER = "product\tfrom\tto\trepository\tpath\tlabel\tevidence_lines\n";

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    /** Model-labelled notes of an invented product, with ten kinds of misreading. */
    @Test
    void theKnownKindsOfMisreadingAreReadRight() {
        assertThat(score(Path.of("src/test/resources/notes/cases"))).isZero();
        assertThat(out.toString())
                .contains("false softs: 0 of 11", "false stops: 0 of 7", "bans cited or listed: 11 of 11 (11 cited)");
    }

    @Test
    void reportsMistakesAndTotals() throws IOException {
        Files.createDirectory(directory.resolve("repo"));
        Files.writeString(directory.resolve("repo/ban.md"), "# 2.1\n\nStop all nodes.\n");
        Files.writeString(
                directory.resolve("vague.md"), "# 2.1\n\nThink twice before you upgrade a busy cluster.\n\nFaster.\n");
        Files.writeString(directory.resolve("labels.tsv"), HEADER + """
                demo\t2.0\t2.1\trepo\tban.md\tforbids\t1,3-4
                demo\t2.0\t2.1\trepo\tban.md\tsilent\t-
                demo\t2.0\t2.1\t\tvague.md\tforbids-if\t3
                demo\t2.0\t2.1\t\tvague.md\tforbids\t5
                """);

        assertThat(score(directory)).isZero();
        assertThat(out.toString().lines().map(line -> line.split("\t", -1)[0]))
                .containsExactly(
                        "false stop",
                        "false soft",
                        "false soft",
                        "ban not shown",
                        "hops: 4",
                        "false softs: 2 of 3",
                        "false stops: 1 of 1",
                        "bans cited or listed: 2 of 3 (1 cited)",
                        "review list: median 0.5, longest 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            demo,2.0,2.1,,a.md,maybe,3     | the label must be
            demo,2.0,2.1,,b.md,forbids,3   | file not found below --root: b.md
            demo,2.0,2.1,,a.md,forbids,top | evidence_lines must look like
            demo,old,2.1,,a.md,allows,-    | from and to must be versions
            ''                             | the table has no hops
            """)
    void refusesATableThatWouldGiveAWrongScore(String row, String message) throws IOException {
        Files.writeString(directory.resolve("a.md"), "Faster.\n");
        Files.writeString(directory.resolve("labels.tsv"), HEADER + row.replace(',', '\t') + "\n");

        assertThat(score(directory)).isEqualTo(2);
        assertThat(err.toString()).contains(message);
        assertThat(out.toString()).isEmpty();
    }

    private int score(Path root) {
        String[] arguments = {
            "notes", "evaluate", "--score", "--rows", root.resolve("labels.tsv").toString(), "--root", root.toString()
        };
        return Main.run(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
    }
}
