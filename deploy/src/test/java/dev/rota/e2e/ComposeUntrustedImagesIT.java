package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.ENDED_BADLY;
import static dev.rota.e2e.StandinScene.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that an image supplies selects a path of the host. */
@Tag("web")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComposeUntrustedImagesIT {
    private static final String FORGED_MOUNT = "VOLUME [\"/cache|/srv/unrelated|true|bind\"]";
    private static final String ENVIRONMENT_FILE = "com.docker.compose.project.environment_file";
    private static final String FORGED_FILE = "LABEL " + ENVIRONMENT_FILE + "=/srv/unrelated/file";
    private static final String UNSUPPORTED = "unsupported_installation=";

    private ComposeSite site;
    private int variants;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        site = new ComposeSite(directory, "trixie-docker", "untrusted", FIRST);
        String script = Recipes.load(null)
                .find(Recipes.COMPOSE)
                .orElseThrow()
                .execution()
                .scripts()
                .get("rota-compose");
        site.share(Files.writeString(directory.resolve("rota-compose"), Objects.requireNonNull(script)));
        site.sh("mkdir /srv/unrelated; echo OWNER=host > /srv/unrelated/file; variant plain:1.0");
    }

    @AfterAll
    void stop() {
        if (site != null) {
            site.close();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FORGED_MOUNT,
                "VOLUME [\"/cache\\nweb\"]",
                "VOLUME [\"/cache\\u001b[2J\"]",
                FORGED_FILE,
                "LABEL com.docker.compose.project.config_files=/srv/unrelated/file",
                "LABEL com.docker.compose.oneoff=False"
            })
    void aRunningImageIsRefused(String instruction) throws IOException, InterruptedException {
        String image = variant(instruction);

        for (String images : List.of(image + " plain:1.0", "plain:1.0 " + image)) {
            assertThat(site.sh("run_project " + images + "; script survey restores"))
                    .startsWith(UNSUPPORTED)
                    .doesNotContainPattern("\\p{Cc}");
            site.refused(FIRST, "script check 1.0 1.0");
        }
    }

    @Test
    void noCommandUsesAForgedPath() throws IOException, InterruptedException {
        site.refused(FIRST, "run_project " + variant(FORGED_MOUNT) + " plain:1.0; script volumes");
        site.refused(FIRST, "run_project plain:1.0 " + variant(FORGED_MOUNT) + "; script volumes");
        site.refused(FIRST, "run_project " + variant(FORGED_FILE) + " plain:1.0; script moving");
        assertThat(site.sh("ls /run/state 2>/dev/null || :")).isEmpty();
    }

    @Test
    void aVolumeWithASpaceMountsNothingOfTheHost() throws IOException, InterruptedException {
        site.sh("run_project " + variant("VOLUME [\"/cache /srv/unrelated:/host\"]") + " plain:1.0");

        assertThat(site.sh("script one-off -- busybox cat /host/file 2>&1 || true"))
                .doesNotContain("OWNER=host");
    }

    @Test
    void unusualButHarmlessPathsAreAccepted() throws IOException, InterruptedException {
        site.sh("run_project " + variant("VOLUME [\"/my files\", \"/back\\\\new\"]") + " plain:1.0");

        assertThat(site.sh("script survey restores")).doesNotContain(UNSUPPORTED);
        site.sh("docker compose exec web busybox touch '/my files/kept'");
        assertThat(site.sh("script one-off -- busybox ls '/my files'")).isEqualTo("kept");
    }

    @Test
    void aPathStaysInItsMount() throws IOException, InterruptedException {
        site.sh("""
                mkdir extra; ln -s /data/../../unrelated extra/up; ln -s '/home|/srv/unrelated|true|bind' extra/link
                variant links:1.0 -c 'VOLUME /link'; rm extra/link; variant up:1.0; rm -r extra
                run_project up:1.0 plain:1.0
                """);
        assertThat(site.sh("script path /data/a/../b")).isEqualTo("/srv/project/data/b");
        site.refused(FIRST, "script path /data/../../unrelated");
        site.refused(FIRST, "script path /up");

        site.sh("run_project links:1.0 plain:1.0");
        site.refused(FIRST, "script path /home");
    }

    @Test
    void aNewImageIsRefusedBeforeTheStop() throws IOException, InterruptedException {
        site.sh("""
                built='LABEL com.docker.compose.project=built com.docker.compose.service=web com.docker.compose.version=2.26.1 com.docker.compose.image.builder=classic'
                for version in 1.0 3.0 4.0 5.0; do variant acme/shop:$version -c "$built"; done
                for version in 1.0 2.0 4.0; do variant acme/worker:$version; done
                variant acme/shop:2.0 -c "$1"; variant acme/worker:3.0 -c "$2"
                run_project acme/shop:1.0 plain:1.0
                echo '  worker: {image: "n1:5000/acme/worker:1.0", network_mode: none}' >> compose.yaml
                docker compose --progress quiet up -d
                """, FORGED_MOUNT, FORGED_FILE);
        site.join(FIRST, site.joinCommand("shop") + " --recipe compose --parameter compose=project/web");
        String starts = "containers | xargs docker inspect -f '{{.Id}} {{.State.Status}} {{.State.StartedAt}}'";
        String before = site.sh(starts);

        site.add("compose", "2.0", "acme/shop:2.0");
        assertThat(site.upgrade("shop", "2.0", ENDED_BADLY)).contains("/cache|/srv/unrelated");
        site.add("compose", "3.0", "acme/shop:3.0");
        assertThat(site.upgrade("shop", "3.0", ENDED_BADLY)).contains(ENVIRONMENT_FILE);
        assertThat(site.sh(starts)).isEqualTo(before);

        site.add("compose", "4.0", "acme/shop:4.0");
        site.upgrade("shop", "4.0", DONE);

        site.sh("sed -i s,plain:1.0,acme/worker:3.0, compose.yaml; docker compose --progress quiet up -d");
        site.add("compose", "5.0", "acme/shop:5.0");
        assertThat(site.rota("plan shop --to 5.0", REFUSED)).contains("UNSUPPORTED_INSTALLATION");
        site.sh("systemctl stop rota-agent");
    }

    private String variant(String instruction) throws IOException, InterruptedException {
        variants++;
        String image = "variant" + variants + ":1.0";
        site.sh("variant \"$1\" -c \"$2\"", image, instruction);
        return image;
    }
}
