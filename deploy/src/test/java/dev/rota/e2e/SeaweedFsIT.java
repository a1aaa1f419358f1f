package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The example of the guide to roles, on real SeaweedFS. Each host runs all three roles, so it joins three times. */
@Tag("quorum")
@Isolated("nine servers and nine agents saturate two cores")
class SeaweedFsIT {
    private static final String OLD = "4.09";
    private static final String NEW = "4.18";
    private static final String CLIENT = "lb";
    private static final List<String> SERVERS = List.of("h1", "h2", "h3");
    private static final List<String> ROLES = List.of("master", "volume", "filer");

    private final Site site;
    private final SystemdHosts hosts;

    SeaweedFsIT(@TempDir Path directory) throws IOException {
        site = new Site(Scene.repository(), directory, 1, new Ports(), new Processes(directory));
        hosts = new SystemdHosts(site, List.of("h1", "h2", "h3", CLIENT));
    }

    @BeforeEach
    void boot() throws IOException, InterruptedException {
        try {
            hosts.up("bookworm-haproxy", false);
            for (String version : List.of(OLD, NEW)) {
                CondaEnvironment release = new CondaEnvironment(site, "seaweedfs", version);
                release.prepare();
                Files.copy(
                        release.prefix().resolve("bin/weed"),
                        hosts.shared().resolve(version),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
    }

    @AfterEach
    void remove() {
        hosts.close();
    }

    @Test
    void mastersThenVolumesThenFilersWithoutAFailedRequest() throws IOException, InterruptedException {
        for (String host : SERVERS) {
            sh(host, "start_master_and_volume " + OLD);
        }
        for (String host : SERVERS) {
            sh(host, "start_filer " + OLD);
        }
        sh(CLIENT, "start_balancer; start_coordinator");
        await("a file is stored", "put sample sample && rota status");
        for (String host : SERVERS) {
            for (String role : ROLES) {
                sh(host, "join " + role + " " + sh(CLIENT, "rota tokens create --role " + role + " 2> /dev/null"));
            }
        }
        await("all nodes serve", "test $(rota nodes --output json | grep -c 'serving.: true') = 9");
        sh(
                CLIENT,
                "release " + NEW + " /tmp/new; tar -cf /tmp/new.tar -C /tmp/new weed; rota releases add seaweedfs "
                        + NEW + " --file /tmp/new.tar");
        sh(CLIENT, "rota releases review seaweedfs " + NEW + " --from " + OLD + " --accept");
        sh(CLIENT, "systemd-run --unit load bash -c '. /opt/rota/deploy/src/test/resources/hosts/seaweedfs.sh; load'");

        String output = sh(CLIENT, "rota upgrade seaweedfs --to " + NEW + " --yes");
        System.out.println(output);

        assertThat(output)
                .contains(
                        "none expected: out of service at most 1 of 3 (quorum) in role master, 1 of 3 in role volume");
        assertThat(Pattern.compile("Z +h\\d-?(\\w*) +turn +done")
                        .matcher(output)
                        .results()
                        .map(turn -> turn.group(1)))
                .containsExactly("", "", "", "volume", "volume", "volume", "filer", "filer", "filer");
        sh(CLIENT, "touch /srv/stop");
        await("the client has ended", "! systemctl is-active load");
        long writes = sh(CLIENT, "cat /srv/acknowledged").lines().count();
        System.out.println("seaweedfs: " + writes + " writes and as many reads");
        assertThat(writes).isGreaterThan(100);
        assertThat(sh(CLIENT, "cat /srv/failed")).isEmpty();
        Awaitility.await("every filer has every file")
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(sh(CLIENT, "lost")).isEmpty());
        assertThat(sh(CLIENT, "rota nodes").lines().filter(line -> line.contains(NEW)))
                .hasSize(9);
    }

    private void await(String what, String script) throws IOException, InterruptedException {
        Until.holds(
                what,
                Duration.ofMinutes(3),
                () -> hosts.run(CLIENT, fixture(script)).exit() == 0);
    }

    private String sh(String host, String script) throws IOException, InterruptedException {
        return hosts.sh(host, fixture(script));
    }

    private static String fixture(String script) {
        return ". /opt/rota/deploy/src/test/resources/hosts/seaweedfs.sh; " + script;
    }
}
