package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's commands for a single server, on a terminal: all applications are upgraded after one question, and one is rolled back. */
@Tag("soak")
class ComposeReadmeIT {
    private static final int COLUMNS = 160;

    @Test
    void oneTableAndOneQuestionLeadToTheUpgrades(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(Files.readString(InstalledHost.REPOSITORY.resolve("README.md")))
                .contains("\nrota-coordinator init --local ", "\nrota upgrade --all ");
        try (ComposeSite site = ComposeSite.unconfigured(directory, "local")) {
            site.sh(
                    "mkdir -p /srv/rota/compose.blog/notes; until curl -s n1:5000; do sleep 0.2; done; stack wiki; project blog; image wiki:2.0 2.0; image blog:2.0 2.0");
            assertThat(site.initLocal("compose.wiki")).contains("Joined blog, wiki", "Not upgraded in wiki: db");

            String output = onTerminal(site, "rota upgrade --all --stable 0s");
            assertThat(output)
                    .containsOnlyOnce("[y/N]")
                    .containsOnlyOnce("CLUSTER")
                    .contains("blog 1.0 -> 2.0: upgraded", "wiki 1.0 -> 2.0: upgraded");
            assertThat(output.lines()).hasSizeLessThan(15);
            assertThat(site.sh("cat /srv/{blog,wiki}/data/schema | xargs")).isEqualTo("2 2");

            String rollback = onTerminal(site, "rota rollback wiki --accept-loss");
            assertThat(rollback.lines()).as("the terminal's width is used").anyMatch(line -> line.length() > 100);
            assertThat(site.sh("cd /srv/wiki; stays; cat /srv/{blog,wiki}/data/schema | xargs; policies"))
                    .isEqualTo("2 1\nunless-stopped");
        }
    }

    private static String onTerminal(ComposeSite site, String command) throws IOException, InterruptedException {
        return site.sh("echo y | NO_COLOR=1 script -qec \"stty rows 50 cols " + COLUMNS + "; $1\" /dev/null", command);
    }
}
