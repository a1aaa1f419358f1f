package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.ENDED_BADLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Projects in the shapes that their vendors publish, under their public image names, with real databases and a stand-in application. */
@Tag("web")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComposeShapesIT {
    private ComposeSite site;

    @BeforeAll
    void publish(@TempDir Path directory) throws IOException, InterruptedException {
        site = ComposeSite.withPublicRegistries(directory);
    }

    @AfterAll
    void close() {
        if (site != null) {
            site.close();
        }
    }

    /** {@code images} counts the containers that run a release. {@code written} is what the files say after the last good one. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            vaultwarden | vaultwarden | vaultwarden   | 1 | 1.34.1      |
            kuma        | kuma        | uptime-kuma   | 1 | 1.23.11     |
            tv          | sonarr      | sonarr        | 1 | 4.0.11.2941 |
            gitea       | gitea       | gitea         | 1 | 1.25.1      |
            paperless   | paperless   | webserver     | 1 | 2.1.0       |
            immich      | immich      | immich-server | 2 | 2.1.0       |
            authentik   | authentik   | server        | 2 | 2025.6.1    | AUTHENTIK_TAG=2025.6.3
            mastodon    | mastodon    | web           | 3 | 4.3.17      | mastodon-streaming:v4.3.19
            """)
    void aProjectIsUpgradedTwiceAndRolledBack(
            String shape, String cluster, String service, int images, String version, String written)
            throws IOException, InterruptedException {
        String there = "cd /srv/" + shape + "; ";
        String state = there + "stays; state " + service;
        String upgrade = "upgrade " + cluster + " --yes --stable 0s";
        site.sh("set_up " + shape + " " + service);
        try {
            String published = site.sh(there + "files");
            assertThat(site.sh("rota-coordinator init --local")).contains(cluster + " " + version);
            site.awaitOn(FIRST, "rota nodes | grep -E '" + cluster + " .* yes '");
            if (shape.equals("mastodon")) {
                site.sh("set_parameter mastodon migrate 'bundle exec rails db:migrate'");
            }

            for (int release = 2; release <= 3; release++) {
                site.sh("release " + shape + " " + release);
                assertThat(site.rota(upgrade, DONE)).doesNotContain("is not backed up");
                assertThat(site.sh(state))
                        .isEqualTo((release + " ").repeat(images) + "database %d files %<d first".formatted(release));
            }
            String files = site.sh(there + "files");
            if (written == null) {
                assertThat(files).isEqualTo(published);
            } else {
                assertThat(files).contains(written).doesNotContain(":v" + version);
            }

            site.sh(there + "release " + shape + " 4; sql " + service + " \"INSERT INTO notes VALUES ('second')\"");
            assertThat(site.rota(upgrade, ENDED_BADLY)).contains("rolled back");
            assertThat(site.sh("rota logs " + cluster)).contains("migration 4 has failed");
            assertThat(site.sh(state)).isEqualTo("3 ".repeat(images) + "database 3 files 3 first second");
            assertThat(site.sh(there + "files")).isEqualTo(files);
            assertThat(site.sh(there + "policies")).isIn("always", "unless-stopped");
        } finally {
            site.sh("retire " + shape);
        }
    }
}
