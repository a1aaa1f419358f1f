package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the README's demonstration and the tutorial, and compares the output with what the pages show. */
@Tag("smoke")
@Isolated("a cluster under load saturates two cores")
class TranscriptsIT {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(sh|text)\n(.*?)^```$");

    private final Path directory;
    private final Deque<String> page = new ArrayDeque<>();
    private final SoftAssertions transcripts = new SoftAssertions();
    private String environment = "";

    TranscriptsIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void theReadmeShowsTheWholeOutputOfItsDemonstration() throws IOException, InterruptedException {
        read("README.md");
        String shown = page.stream()
                .filter(block -> block.startsWith("$ deploy/demo.sh\n"))
                .findFirst()
                .orElseThrow();

        String output = Scripts.run(directory, 0, "deploy/demo.sh");

        assertThat(normalized("$ deploy/demo.sh\n" + output)).isEqualTo(normalized(shown));
    }

    @Test
    void theTutorialWorksAsWritten() throws IOException, InterruptedException {
        read("deploy/doc/tutorial.md");
        environment = find("(?m)^  (\\. \\S+/env\\.sh)$", next(0)) + "; ";
        try {
            assertShows(next(0));
            next(0);
            next(0);
            next(0);
            // script(1) gives the command a terminal to ask on.
            String upgrade = run(0, "echo y | script -qec '" + page.remove() + " 2>&1 | cat' /dev/null");
            assertShows(upgrade);
            assertThat(upgrade).contains("rollout shop-1 succeeded", "probe");

            next(0);
            next(Scene.HELD);
            assertShows(next(0));
            next(0);
            next(0);
            assertThat(next(0)).contains("rollout shop-2 succeeded");

            assertShows(next(0));
            assertShows(next(0));
            assertShows(next(0));
            assertThat(page).hasSize(1);
            transcripts.assertAll();
        } finally {
            assertThat(run(0, page.getLast())).contains("stopped", "removed");
        }
    }

    /** Each command and each transcript of the page becomes one element. */
    private void read(String file) throws IOException {
        BLOCK.matcher(Files.readString(Scene.repository().resolve(file)))
                .results()
                .forEach(block -> page.addAll(
                        block.group(1).equals("sh") ? block.group(2).lines().toList() : List.of(block.group(2))));
    }

    private String next(int exit) throws IOException, InterruptedException {
        return run(exit, page.remove());
    }

    private String run(int exit, String command) throws IOException, InterruptedException {
        return Scripts.run(directory, exit, environment + command);
    }

    /** The page's next transcript must be an unbroken part of the output. */
    private void assertShows(String output) {
        transcripts.assertThat(normalized(output)).contains(normalized(page.remove()));
    }

    static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in%n%s", pattern, text).isTrue();
        return found.group(1);
    }

    /** Masks ids, times, durations, sizes and the number of requests, with the column widths that depend on them. */
    static String normalized(String text) {
        return text.replace(", systemd units;", ";")
                .replace("host, store;", "store;")
                .replaceAll("\\b[0-9a-f]{12}\\b", "ID")
                .replaceAll("(\\d{4}-\\d\\d-\\d\\d[T ])?\\d\\d:\\d\\d(:\\d\\d)?Z?", "TIME")
                .replaceAll("(?<!--stable )\\b(\\d+m ?)?\\d+(\\.\\d+)? ?(ms|s|m)\\b", "DURATION")
                .replaceAll("[\\d.]+ [KMGT]iB", "SIZE")
                .replaceAll("(failed requests: \\d+ of )[1-9]\\d*", "$1N")
                .replaceAll("(?m) +$", "")
                .replaceAll("(?<=\\S) +", " ")
                .strip();
    }
}
