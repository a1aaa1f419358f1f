package dev.rota.e2e;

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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's weekly script, unchanged and after a default {@code init}, in three openings on three nodes of Debian's ejabberd. */
@Tag("ejabberd")
class EjabberdUnattendedIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /** Enough for a restart with the default watch of each node, and the reserve for its rollback. Openings that touch would be merged. */
    private static final Duration OPENING = Duration.ofSeconds(510);

    private static final Duration GAP = Duration.ofSeconds(10);

    @Test
    void itKeepsRunningWhileAReleaseAwaitsItsReview(@TempDir Path directory) throws IOException, InterruptedException {
        Path deb = RotaPackages.deb();
        try (SystemdHosts hosts = new SystemdHosts(
                new Site(InstalledHost.REPOSITORY, directory, 3, new Ports(), new Processes(directory)),
                List.of("n1", "n2", "n3", "c1"))) {
            try {
                hosts.upBare(PackagedCluster.EJABBERD_23_01);
            } catch (Unavailable e) {
                abort(String.valueOf(e.getMessage()));
            }
            install(hosts, deb);
            schedule(hosts);

            assertPassedOver(awaitSuccess(hosts, "sunday-1"));
            assertPassedOver(awaitSuccess(hosts, "sunday-2"));
            assertPassedOver(awaitSuccess(hosts, "sunday-3"));

            assertThat(hosts.sh("c1", "rota rollouts list")).containsPattern("(?s)(succeeded.*){3}");

            assertThat(hosts.sh("c1", "rota doctor")).contains("No problems found");
        }
    }

    private static void install(SystemdHosts hosts, Path deb) throws IOException, InterruptedException {
        hosts.provision("ejabberd-cluster.sh", NODES);
        String shared = RotaPackages.share(hosts, deb);
        PathUtils.copyDirectory(
                InstalledHost.REPOSITORY
                        .resolve("deploy/src/main/resources/dev/rota/demo/ejabberd/notes")
                        .toRealPath(),
                Files.createDirectories(hosts.shared().resolve("notes")));
        // The hosts cannot reach the vendor, so its notes come from a mirror.
        hosts.sh("c1", "mkdir -p /srv/rota/ejabberd; cp -r /shared/notes /srv/rota/ejabberd/notes");
        hosts.sh("c1", "dpkg --install " + shared + "; rota-coordinator init --mirror /srv/rota");
        for (String node : NODES) {
            hosts.sh(node, "dpkg --install " + shared);
            hosts.sh(node, hosts.sh("c1", "rota tokens create --cluster chat 2>/dev/null"));
        }
        await().atMost(OPENING)
                .until(() -> hosts.run("c1", "rota doctor").output().contains("No problems found"));
        // It needs no review, so the first run would install it and use two openings.
        hosts.sh("c1", "rota releases check; rota releases withdraw ejabberd 23.04 --reason 'only restarts fit'");
    }

    private static void schedule(SystemdHosts hosts) throws IOException, InterruptedException {
        String script = Files.readString(InstalledHost.REPOSITORY.resolve("README.md"))
                .split("```yaml\n", -1)[1]
                .split("```", -1)[0];
        Files.writeString(hosts.shared().resolve("sunday.yaml"), script);
        LocalDateTime first = LocalDateTime.now(ZoneOffset.UTC).plusSeconds(20).truncatedTo(ChronoUnit.SECONDS);
        Duration period = OPENING.plus(GAP);
        hosts.sh(
                "c1",
                "rota windows add sunday --zone UTC --duration %ds --start %s --date %s,%s,%s"
                        .formatted(
                                OPENING.toSeconds(),
                                first,
                                first.plus(period),
                                first.plus(period.multipliedBy(2)),
                                first.plusDays(7)));
        assertThat(hosts.sh("c1", "rota run /shared/sunday.yaml 2>&1")).contains("scheduled", "rota releases review");
    }

    private static JsonObject awaitSuccess(SystemdHosts hosts, String run) throws IOException, InterruptedException {
        await(run)
                .atMost(OPENING.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> hosts.run("c1", "rota run show " + run + " | head -1 | grep -E 'succeeded|stopped|held'")
                                .exit()
                        == 0);
        JsonObject shown = Json.parse(hosts.sh("c1", "rota run show -o json " + run));
        assertThat(Json.text(shown, "state")).as("%s", shown).isEqualTo("succeeded");
        return shown;
    }

    private static void assertPassedOver(JsonObject run) {
        assertThat(Json.objects(run, "steps").stream().map(step -> Json.text(step, "state")))
                .containsExactly("done", "skipped");
        assertThat(Json.objects(run, "steps").get(1).toString()).contains("release 24.12 waits");
    }
}
