package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's installation grows to three coordinators, from the package, and loses its first host. */
@Tag("packages")
class CoordinatorHostsIT {
    private static final List<String> HOSTS = List.of("c1", "c2", "c3", "n1");
    /** Its start waits for the test. */
    private static final String RECIPE = """
            format: 1
            recipe: shop
            clustered: false
            version: {detect: {run: [echo, "1.0"], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            installed: /srv
            health: [{run: [test, "!", -e, /srv/stopped]}]
            gate: {stable: 0s}
            phases:
              stage: {do: [{fetch: artifact}]}
              stop: {do: [{run: [touch, /srv/stopped], until: [{run: [test, -e, /srv/stopped]}]}]}
              install: {do: [{run: ["true"]}]}
              start: {do: [{run: [sh, -c, 'until rm /srv/go; do sleep 0.2; done 2> /dev/null; rm /srv/stopped']}]}
            """;

    private final SystemdHosts hosts;

    CoordinatorHostsIT(@TempDir Path directory) throws IOException {
        hosts = new SystemdHosts(
                new Site(InstalledHost.REPOSITORY, directory, 1, new Ports(), new Processes(directory)), HOSTS);
    }

    @AfterEach
    void removeHosts() {
        hosts.close();
    }

    @Test
    void aRolloutOutlivesTheFirstHostWhichIsThenReplaced() throws IOException, InterruptedException {
        Path deb = RotaPackages.deb();
        try {
            hosts.upBare("bookworm");
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        String install = "systemctl is-system-running --wait || :; dpkg --install " + RotaPackages.share(hosts, deb);
        hosts.snapshot("c1");
        for (String host : HOSTS) {
            hosts.sh(host, install);
        }
        for (String host : List.of("c1", "n1")) {
            hosts.write(host, "/etc/rota/recipes/shop.yaml", RECIPE);
        }
        hosts.sh(
                "c1",
                "rota-coordinator init; echo 'recipes: recipes' >> /etc/rota/coordinator.yaml; systemctl reload rota-coordinator");
        hosts.sh("n1", token("c1", "--cluster shop") + " --recipe shop --recipes /etc/rota/recipes");
        // The operator works on the node, with an identity that names only the first coordinator.
        hosts.sh("n1", token("c1", "--operator ada --role admin"));
        String files = "cat /etc/rota/*.yaml";
        List<String> before = List.of(hosts.sh("c1", files), hosts.sh("n1", files));

        assertThat(hosts.sh("c2", token("n1", "--coordinator c2"))).contains("The voters are c1, c2.");
        assertThat(hosts.sh("c3", token("n1", "--coordinator c3"))).contains("The voters are c1, c2, c3.");

        assertThat(List.of(hosts.sh("c1", files), hosts.sh("n1", files))).isEqualTo(before);
        hosts.sh(
                "n1",
                "rota doctor; (rota restart shop --mode full-stop --apply && touch /srv/succeeded) > /srv/rollout 2>&1 < /dev/null &");
        awaitOnNode("test -e /srv/stopped");
        hosts.revert("c1");
        hosts.sh("n1", "touch /srv/go");
        awaitOnNode("test -e /srv/succeeded");

        hosts.sh("c1", install);
        assertThat(hosts.sh("c1", token("n1", "--coordinator c1"))).contains("The voters are c1, c2, c3.");
        hosts.sh("n1", "systemctl restart rota-agent");
        awaitOnNode("rota doctor");

        // A firewall that admits the node only to the leader.
        hosts.sh(
                "n1",
                "rota coordinators list | awk '$2 == \"follower\" { sub(/:.*/, \"\", $NF); print $NF }' | xargs -n 1 ip route add unreachable; systemctl restart rota-agent");
        awaitOnNode("rota doctor --output json | grep 'agent of n1 reaches no coordinator'");
    }

    private String token(String host, String options) throws IOException, InterruptedException {
        return hosts.sh(host, "rota tokens create " + options + " 2> /dev/null");
    }

    private void awaitOnNode(String script) {
        await().atMost(Scene.LONG).untilAsserted(() -> {
            Processes.Outcome outcome = hosts.run("n1", script + " || { cat /srv/rollout; false; }");
            assertThat(outcome.exit()).as(outcome.output()).isZero();
        });
    }
}
