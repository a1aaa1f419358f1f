package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Several projects on a host whose coordinator was set up without {@code --local}. */
@Tag("web")
class ComposeJoinIT {
    private static final String HOST = ComposeSite.FIRST;
    private static final String JOIN = "$(rota tokens create 2>/dev/null) ";

    @Test
    void projectsJoinOneByOneAndInitLocalAddsTheRest(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "local", HOST)) {
            site.sh("""
                    stack old
                    project 2fa
                    stack shop
                    project photos ./library:/library
                    truncate -s 9G /srv/shop/db/table /srv/photos/data/app.db /srv/photos/library/film
                    """);
            site.awaitOn(HOST, "rota status");
            site.sh(JOIN + "--recipe compose --parameter compose=old/worker");

            assertThat(site.refused(HOST, JOIN + "--recipe compose --parameter compose=2fa/web"))
                    .contains("--recipe compose.2fa --parameter compose=2fa/web");
            site.sh(JOIN + "--recipe compose.2fa --parameter compose=2fa/web");
            assertThat(site.refused(HOST, JOIN + "--recipe compose.again --parameter compose=2fa/web"))
                    .contains("/etc/rota/agent-2fa.yaml");

            String before = site.sh("sha256sum /etc/rota/*.yaml");
            String output = site.sh("rota-coordinator init --local");

            assertThat(output).contains("0.0.0.0:7443", "review: always");
            assertThat(output.lines().filter(line -> line.matches(" +\\d+ .*")))
                    .singleElement()
                    .asString()
                    .contains("web:/library");
            assertThat(site.sh("sha256sum /etc/rota/*.yaml")).isEqualTo(before);
            assertThat(site.sh("cat /etc/rota/agents/*.yaml")).doesNotContain("skip");
            assertThat(site.sh("rota nodes | awk 'NR > 1 { print $1, $2, $3 $4 }'")
                            .lines())
                    .containsExactlyInAnyOrder(
                            "compose n1 -1.0", "2fa n1-2fa (onn1)", "photos photos (onn1)", "shop shop (onn1)");
        }
    }
}
