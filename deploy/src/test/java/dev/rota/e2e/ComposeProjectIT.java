package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.ENDED_BADLY;
import static dev.rota.e2e.StandinScene.HELD;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What an upgrade does to the other services of a project, and to the other projects of a host. */
@Tag("web")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComposeProjectIT {
    private static final String YES = " --yes --stable 0s";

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

    @Test
    void jobsRunAndADatabaseKeepsItsMajorVersion() throws IOException, InterruptedException {
        join("shop", "web", "web");
        site.sh("major=16 release shop 2");
        String before = site.sh("cd /srv/shop; containers");
        assertThat(site.rota("upgrade web" + YES, ENDED_BADLY)).contains("from major version 15 to 16");
        assertThat(site.sh("cd /srv/shop; stays; containers")).isEqualTo(before);

        site.sh("release shop 3");
        assertThat(site.rota("upgrade web" + YES, DONE)).contains("editor:/drafts");
        assertThat(site.sh("cd /srv/shop; stays; state web")).isEqualTo("3 database 3 files 3 first");
        assertThat(site.sh("cd /srv/shop; docker compose exec sidecar curl -s localhost:8090/health"))
                .isEqualTo("OK");

        site.sh("release shop 4");
        assertThat(site.rota("upgrade web" + YES, ENDED_BADLY)).contains("the job migrate has failed");
        assertThat(site.sh("cd /srv/shop; stays; state web; docker compose --progress quiet stop"))
                .isEqualTo("3 database 3 files 3 first");
    }

    @Test
    void companionsAreCheckedBeforeTheStop() throws IOException, InterruptedException {
        join("authentik", "server", "authentik");
        String there = "cd /srv/authentik; ";
        String started = there + "containers | xargs docker inspect -f '{{.State.StartedAt}}'";
        String before = site.sh(started);

        // The database reads .env, so it needs a new container.
        site.sh("release authentik 2; docker tag redis:alpine postgres:16-alpine");
        assertThat(site.rota("upgrade authentik" + YES, ENDED_BADLY)).contains("docker tag sha256:");

        site.sh(there + "docker pull -q postgres:16-alpine; release authentik 3; docker compose pause worker");
        assertThat(site.rota("upgrade authentik" + YES, ENDED_BADLY)).contains("the service worker is paused");
        site.sh(there + "docker compose unpause worker");
        assertThat(site.sh(started)).isEqualTo(before);

        site.sh("set_parameter authentik with redis");
        assertThat(site.sh("rota plan authentik --to 2025.6.3 --again test --dry-run -o json | tr -d ' \\n'"))
                .contains("\"unrestored\":[\"thedatabasepostgresql\"]");
        site.sh(there + "docker compose --progress quiet stop");
    }

    @Test
    void aFailedProjectDoesNotBlockTheOthers() throws IOException, InterruptedException {
        join("kuma", "uptime-kuma", "kuma");
        site.sh("release kuma 4");
        site.rota("upgrade kuma --on-failure hold" + YES, HELD);

        join("vaultwarden", "vaultwarden", "vaultwarden");
        site.sh("release vaultwarden 2");
        site.rota("upgrade vaultwarden" + YES, DONE);
        site.rota("rollback kuma --yes --accept-loss", DONE);
        assertThat(site.sh("cd /srv/kuma; stays; state uptime-kuma")).isEqualTo("1 database 1 files 1 first");

        // The container keeps running, and only its port is closed.
        site.sh("failure=supervised release vaultwarden 4; rota releases fetch vaultwarden latest");
        site.sh("rota apply $(rota plan vaultwarden --to 1.34.4 --stable 0s | sed -n 's/^plan //p')");
        site.awaitOn(FIRST, "rota nodes | grep 'does not listen on port 80'");
        site.rota("rollback vaultwarden --yes --accept-loss", DONE);
        assertThat(site.sh("cd /srv/vaultwarden; stays; state vaultwarden")).isEqualTo("2 database 2 files 2 first");
    }

    private void join(String shape, String service, String cluster) throws IOException, InterruptedException {
        site.sh("set_up " + shape + " " + service + "; rota-coordinator init --local");
        site.awaitOn(FIRST, "rota nodes | grep -E '" + cluster + " .* yes '");
    }
}
