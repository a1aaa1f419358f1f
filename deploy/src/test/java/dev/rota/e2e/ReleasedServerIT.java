package dev.rota.e2e;

import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.HELD;
import static dev.rota.e2e.StandinScene.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A server that the last release's package has set up, with a Compose service and a policy, gets this version of Rota. */
@Tag("packages")
class ReleasedServerIT {
    private static final String HOST = "n1";
    private static final String PRELUDE = ". /shared/fixture.sh; . /shared/local.sh; cd /srv/wiki || :\n";
    private static final String SET_UP = """
            systemctl enable --now docker docker-registry
            until curl -s n1:5000; do sleep 0.2; done
            stack wiki
            image wiki:2.0.0 2.0.0
            echo before > /srv/wiki/db/row
            apt-get install -y "$1"
            rota-coordinator init --local --yes
            cat >> /etc/rota/coordinator.yaml <<'END'
            releases: {check: 10s, insecure_registries: ["n1:5000"]}
            policies: {wiki: {window: nights, apply: patch}}
            END
            systemctl restart rota-coordinator
            until rota nodes | grep ' yes '; do sleep 1; done
            rota windows add nights --start 2099-01-04T02:00 --duration 4h --zone UTC
            rota releases fetch wiki 2.0.0
            rota releases review compose.wiki 2.0.0 --accept
            rota upgrade wiki --to 2.0.0 --stable 0s --yes
            """;
    private static final String SCRIPTS = """
            rota windows add sunday --start $(date -u -d '7 days' +%F)T02:00 --duration 4h --zone UTC
            cat > /srv/sunday.yaml <<'END'
            name: sunday
            in-window: sunday
            steps:
              - announce: The wiki restarts
              - restart: {cluster: wiki, mode: full-stop, stable: 0s}
            END
            rota run /srv/sunday.yaml
            rota windows add weekly --start $(date -u -d '8 days' +%F)T02:00 --duration 4h --zone UTC
            echo '{name: weekly, in-window: weekly, repeat: true, steps: [{announce: The week begins}]}' > /srv/weekly.yaml
            rota run /srv/weekly.yaml
            """;
    private static final String STATE =
            "docker compose exec web busybox cat /www/version; cat data/schema db/row; policies";

    private final SystemdHosts hosts;
    private String current = "";

    ReleasedServerIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        hosts = new SystemdHosts(
                new Site(InstalledHost.REPOSITORY, directory, 1, new Ports(), new Processes(directory)), List.of(HOST));
    }

    @BeforeEach
    void installTheLastRelease() throws IOException, InterruptedException {
        try {
            hosts.upBare("trixie-docker");
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        for (String file : List.of("fixture.sh", "local.sh")) {
            RotaPackages.share(hosts, InstalledHost.REPOSITORY.resolve("deploy/src/test/resources/compose/" + file));
        }
        current = RotaPackages.share(hosts, RotaPackages.deb());
        hosts.sh(HOST, PRELUDE + SET_UP, RotaPackages.share(hosts, RotaPackages.releasedDeb()));
    }

    @AfterEach
    void removeHosts() {
        hosts.close();
    }

    @Test
    void aSelfUpgradeKeepsThePolicyTheReviewAndTheBackup() throws IOException, InterruptedException {
        sh("image wiki:2.0.1 2.0.1; rota releases fetch wiki 2.0.1; rota releases review compose.wiki 2.0.1 --accept");
        String containers = sh("containers");

        rota("self-upgrade --apply --wait --package " + current, DONE);
        assertUpgraded();
        assertThat(sh("containers")).isEqualTo(containers);

        openTheWindow();
        assertThat(sh(STATE)).isEqualTo("2.0.1\n2\nbefore\nunless-stopped");

        sh("echo later > db/row");
        rota("rollback wiki --accept-loss --yes", DONE);
        assertThat(sh("stays; " + STATE)).isEqualTo("2.0.0\n2\nbefore\nunless-stopped");
    }

    /** A self-upgrade waits for the end of all rollouts and runs, so the package is installed manually. */
    @Test
    void aHeldRolloutAndTheScriptsSurviveTheNewVersion() throws IOException, InterruptedException {
        sh(SCRIPTS);
        sh("""
                image wiki:3.0.0 3.0.0 'echo 3 > /data/schema; echo "error: the migration failed"; exit 1'
                rota releases fetch wiki 3.0.0
                rota releases review compose.wiki 3.0.0 --accept
                """);
        rota("upgrade wiki --to 3.0.0 --stable 0s --on-failure hold --yes", HELD);
        JsonObject hold = hold();
        assertThat(rota("self-upgrade --apply --package " + current, REFUSED)).contains("CLUSTER_BUSY");

        sh("apt-get install -y " + current);
        assertUpgraded();
        for (String field : List.of("code", "node", "phase", "since")) {
            assertThat(Json.text(hold(), field)).isNotEmpty().isEqualTo(Json.text(hold, field));
        }
        assertThat(sh("cat data/schema")).isEqualTo("3");

        rota("rollback wiki --accept-loss --yes", DONE);
        assertThat(sh("stays; " + STATE)).isEqualTo("2.0.0\n2\nbefore\nunless-stopped");

        sh("image wiki:2.0.1 2.0.1; rota releases fetch wiki 2.0.1; rota releases review compose.wiki 2.0.1 --accept");
        runTheWaitingScript();
        sh("rota windows add weekly --start $(date -u +%FT%R) --duration 12h --zone UTC --replace");
        await().atMost(Scene.LONG)
                .untilAsserted(() -> assertThat(sh("rota run list weekly")).containsPattern("weekly-\\d+ .*succeeded"));
        openTheWindow();
        assertThat(sh("stays; " + STATE)).isEqualTo("2.0.1\n2\nbefore\nunless-stopped");
    }

    private void runTheWaitingScript() throws IOException, InterruptedException {
        assertThat(script()).isEqualTo("waiting");
        sh("rota windows add sunday --start $(date -u +%FT%R) --duration 12h --zone UTC --replace");
        await().atMost(Scene.LONG).until(this::script, "succeeded"::equals);
        assertThat(Json.text(rollout(), "operation")).isEqualTo("restart");
    }

    private String script() throws IOException, InterruptedException {
        return Json.text(
                Json.parse(hosts.run(HOST, "rota run show sunday --output json").output()), "state");
    }

    /** Follows the rollout that the policy then starts. */
    private void openTheWindow() throws IOException, InterruptedException {
        sh("rota windows add nights --start $(date -u +%FT%R) --duration 12h --zone UTC --replace");
        await().atMost(Scene.LONG).until(() -> Json.text(rollout(), "to").equals("2.0.1"));
        rota("rollouts watch wiki", DONE);
    }

    private JsonObject rollout() throws IOException, InterruptedException {
        return Json.parse(
                hosts.run(HOST, "rota rollouts show wiki --output json").output());
    }

    private JsonObject hold() throws IOException, InterruptedException {
        return rollout().getAsJsonObject("hold");
    }

    private void assertUpgraded() throws IOException, InterruptedException {
        String version = RotaPackages.version(RotaPackages.deb());
        await().atMost(Scene.LONG)
                .untilAsserted(() -> assertThat(
                                hosts.run(HOST, "rota nodes --output json").output())
                        .containsPattern("\"agentVersion\": *\"" + version));
    }

    private String rota(String words, int exit) throws IOException, InterruptedException {
        Processes.Outcome outcome = hosts.run(HOST, "rota " + words);
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
        return outcome.output();
    }

    private String sh(String script) throws IOException, InterruptedException {
        return hosts.sh(HOST, PRELUDE + script);
    }
}
