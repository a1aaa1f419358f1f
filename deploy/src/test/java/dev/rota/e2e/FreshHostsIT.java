package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's installation on four hosts without Java, up to an upgraded ejabberd, a hot fix and a scheduled script. No file is edited and no key is copied. */
@Tag("soak")
class FreshHostsIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("rota.repository", ".."));
    private static final Optional<String> VENDOR_NOTES = Optional.ofNullable(System.getenv("ROTA_EJABBERD_NOTES"));
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    @Test
    void theReadmeLeadsToAnUpgradedEjabberd(@TempDir Path directory) throws IOException, InterruptedException {
        Path deb = RotaPackages.deb();
        List<String> all = List.of("n1", "n2", "n3", "c1");
        try (SystemdHosts hosts =
                new SystemdHosts(new Site(REPOSITORY, directory, 3, new Ports(), new Processes(directory)), all)) {
            try {
                hosts.upBare(PackagedCluster.EJABBERD_23_01);
            } catch (Unavailable e) {
                abort(String.valueOf(e.getMessage()));
            }
            hosts.provision("ejabberd-cluster.sh", NODES);
            hosts.sh("n1", "ejabberdctl register ada localhost secret");
            RotaPackages.share(hosts, deb);
            for (String host : all) {
                assertThat(hosts.run(host, "command -v java rota").output()).isBlank();
                hosts.sh(host, "cd /shared; " + readme("apt-get install") + " </dev/null");
            }

            Path notes =
                    REPOSITORY.resolve(VENDOR_NOTES.orElse("deploy/src/main/resources/dev/rota/demo/ejabberd/notes"));
            PathUtils.copyDirectory(
                    notes.toRealPath(), Files.createDirectories(hosts.shared().resolve("content/archive")));
            // The hosts cannot reach the vendor, so its notes come from a mirror.
            hosts.sh("c1", "mkdir -p /srv/rota/ejabberd; cp -r /shared/content/archive /srv/rota/ejabberd/notes");
            assertThat(hosts.sh("c1", readme("rota-coordinator init") + " --mirror /srv/rota"))
                    .contains("Enabled and started rota-coordinator.service");
            for (String node : NODES) {
                String join = hosts.sh("c1", readme("rota tokens create") + " 2>/dev/null");
                assertThat(join).startsWith("rota-agent join ").hasLineCount(1);
                assertThat(hosts.sh(node, join))
                        .contains("Found ejabberd 23.01", "Joined cluster chat as node " + node);
            }
            await().atMost(Scene.LONG)
                    .until(() -> Json.list(Json.parse(hosts.sh("c1", "rota nodes -o json")), "nodes").asList().stream()
                            .allMatch(node ->
                                    node.getAsJsonObject().get("connected").getAsBoolean()));
            // On a terminal: the verdict, the plan, and each manual step.
            Processes.Outcome upgrade = hosts.run(
                    "c1",
                    "printf '%s\\n' accept y y y y y y y | NO_COLOR=1 script -qec \"$1\" /dev/null",
                    readme("rota upgrade"));
            assertThat(upgrade.exit()).as(upgrade.output()).isZero();
            assertReview(upgrade.output().replaceAll("\\s+", " "));
            assertThat(hosts.sh("c1", "rota releases check")).contains("nothing newer");
            for (String node : NODES) {
                assertThat(hosts.sh(
                                node,
                                "ejabberdctl status; ejabberdctl list_cluster; ejabberdctl registered_users localhost"))
                        .contains("24.12", "ejabberd@n1", "ejabberd@n2", "ejabberd@n3", "ada");
                assertThat(hosts.sh(node, "systemctl is-enabled rota-agent; ls /etc/rota/agent-tls"))
                        .isEqualTo("enabled\nca.pem\ncert.pem\nkey.pem");
            }
            assertThat(hosts.sh("c1", "stat -c %U /proc/$(systemctl show --value -p MainPID rota-coordinator)"))
                    .isEqualTo("rota");
            assertThat(hosts.sh("c1", "rota doctor && rota identities list")).containsPattern("n3 +agent +- +valid");
            waysOut(hosts);
            hotFix(hosts);
            maintenanceWindow(hosts);
        }
    }

    private static void waysOut(SystemdHosts hosts) throws IOException, InterruptedException {
        hosts.sh("c1", readme("rota recover"));
        Processes.Outcome rollback =
                hosts.run("c1", "echo y | NO_COLOR=1 script -qec \"$1\" /dev/null", readme("rota rollback"));
        assertThat(rollback.exit()).as(rollback.output()).isEqualTo(Scene.REFUSED);
        assertThat(rollback.output()).contains("--accept-loss");
    }

    private static void hotFix(SystemdHosts hosts) throws IOException, InterruptedException {
        Files.copy(
                REPOSITORY.resolve("deploy/src/test/resources/ejabberd-hot-fixes.sh"),
                hosts.shared().resolve("fixes.sh"));
        hosts.sh("n1", ". /shared/fixes.sh; patched mod_ping 's/Ping query is incorrect/Bad ping/'");
        hosts.sh("c1", "cd /shared/fix; " + readme("rota reload") + " --stable 0s");
        assertThat(hosts.sh("c1", "rota status")).contains("mod_ping on n1, n2, n3");
    }

    private static void maintenanceWindow(SystemdHosts hosts) throws IOException, InterruptedException {
        String script = Files.readString(REPOSITORY.resolve("README.md"))
                .split("```yaml\n", -1)[1]
                .split("```", -1)[0];
        Files.writeString(hosts.shared().resolve("sunday.yaml"), script);
        hosts.sh("c1", readme("rota windows add"));
        hosts.sh("c1", "cd /shared; " + readme("rota run"));
        assertThat(hosts.sh("c1", "rota run list")).contains("sunday");
    }

    /** The README's counts are those of the vendor's notes. The demonstration's summaries have other steps. */
    private static void assertReview(String screen) {
        assertThat(screen)
                .contains("package ejabberd=24.12", "Verdict on these notes?")
                .doesNotContain("ERLANG_NODE_ARG");
        assertThat(screen).doesNotContain("](", "```");
        String passages =
                screen.split("To review, most suspicious first|Other notes of this hop|Left out|Verdict on", -1)[1];
        assertThat(passages).contains("allowpm");
        assertThat(Pattern.compile(" - \\S+/upgrade.md:").matcher(passages).results())
                .hasSizeBetween(1, 8);
        assertThat(Pattern.compile("Is manual step").matcher(screen).results())
                .hasSize(VENDOR_NOTES.isPresent() ? 3 : 6);
    }

    /** The command for a cluster in the README that starts with these words, without its comment. */
    private static String readme(String start) throws IOException {
        return Files.readAllLines(REPOSITORY.resolve("README.md")).stream()
                .dropWhile(line -> !line.equals("## A cluster"))
                .filter(line -> line.startsWith(start))
                .map(line -> line.replaceFirst(" +#.*", ""))
                .findFirst()
                .orElseThrow();
    }
}
