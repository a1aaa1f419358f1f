package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("lint")
class SyntaxCheckIT {
    /** Each valid script would fail if it were run. */
    @ParameterizedTest
    @CsvSource({
        "Erlang, erl, halt(3).",
        "PHP, php, <?php exit(3);",
        "Python, py, exit(3)",
        "awk, awk, BEGIN { exit(3) }"
    })
    void onlyTheBrokenFileIsReported(String language, String suffix, String valid, @TempDir Path directory)
            throws IOException, InterruptedException {
        Files.writeString(directory.resolve("good." + suffix), valid + "\n");
        Files.writeString(directory.resolve("broken." + suffix), valid.replace(")", "") + "\n");

        assertThat(Scripts.run(directory, 1, "deploy/lib/syntax.sh " + language + " '" + directory + "'"))
                .contains("broken." + suffix, "1 of 2");
    }
}
