package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code rota patch} on hosts that are rebooted by systemd, with an ejabberd cluster and without a product. */
@Tag("soak")
class PatchRebootIT {
    private static final String FIXTURE =
            "cd /opt/rota/deploy/src/test/resources/packages; . ./apt.sh; . ./fixture.sh; ";

    @Test
    void eachHostIsPatchedAndRebootedOnce(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 2)) {
            for (String node : cluster.product().nodes()) {
                offerUpdate(cluster, node);
            }
            cluster.start(Map.of());
            EjabberdOperator operator = new EjabberdOperator(cluster);
            operator.seed();

            cluster.sh("n2", FIXTURE + "add_unreachable_repository; mv /etc/apt/sources.list /srv");
            Outcome refused = cluster.rota("patch", "chat", "--dry-run");
            assertThat(refused.exit()).as("%s", refused).isEqualTo(3);
            assertThat(refused.toString()).contains("n2", "Failed to fetch http://127.0.0.1:23009");
            cluster.sh("n2", "rm /etc/apt/sources.list.d/down.list; mv /srv/sources.list /etc/apt");

            operator.run("patch", "chat").orThrow("the patch");

            operator.assertIntact("23.01");
            for (String node : cluster.product().nodes()) {
                assertThat(cluster.sh(node, "cat /usr/share/lib/version")).isEqualTo("2");
                assertThat(cluster.sh(node, "wc -l < /srv/reboots")).isEqualTo("1");
                assertThat(cluster.sh(node, "ls /etc/cron.d/updates*")).isEqualTo("/etc/cron.d/updates");
            }
            assertThat(cluster.rota("patch", "chat").orThrow("the second patch"))
                    .contains("no node of chat has an update");
        }
    }

    @Test
    void aServiceThatTheFirstRebootLosesSparesTheSecondHost(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 2)) {
            for (String node : cluster.product().nodes()) {
                cluster.sh(node, """
                        printf '%s\\n' '[Service]' 'ExecStart=sleep infinity' '[Install]' WantedBy=multi-user.target \\
                            > /etc/systemd/system/cache.service
                        systemctl start cache
                        """);
            }
            startWithoutProduct(cluster);

            cluster.apply(cluster.planned("patch", "chat", "--reboot", "always", "--security-only"), Scene.HELD);

            assertThat(Json.text(cluster.hold(), "code")).isEqualTo("CENSUS_DIFFERS");
            assertThat(Json.text(cluster.hold(), "node")).isEqualTo("n1");
            assertThat(cluster.hold().toString()).contains("cache.service");
            assertThat(cluster.sh("n2", "systemctl is-active cache")).isEqualTo("active");
        }
    }

    /** Starts Rota with the recipe {@code system}, whose turns stop nothing. */
    private static void startWithoutProduct(PackagedCluster cluster)
            throws IOException, InterruptedException, Unavailable {
        cluster.rota().prepare();
        Path settings = cluster.rota().data().resolveSibling("coordinator.yaml");
        Files.writeString(settings, Files.readString(settings).replace("\"ejabberd\"", "\"system\""));
        for (String node : cluster.product().nodes()) {
            cluster.rota().startAgent(node);
            cluster.sh(node, "sed -i 's/\"ejabberd\"/\"system\"/' /etc/rota/agent.yaml; systemctl restart rota-agent");
        }
        cluster.rota().startCoordinator();
        cluster.rota().awaitServing();
    }

    /** The update requests a reboot when it is installed, and each later boot adds a line to {@code /srv/reboots}. */
    private static void offerUpdate(PackagedCluster cluster, String node) throws IOException, InterruptedException {
        cluster.sh(node, FIXTURE + """
                build lib 1; build lib 2; install_file lib-1*; publish lib-*
                printf 'Package: lib\\nPin: version 2*\\nPin-Priority: 500\\n' > /etc/apt/preferences
                echo 'post-invoke=touch /run/reboot-required' > /etc/dpkg/dpkg.cfg.d/reboot
                echo '17 3 * * * root apt-get -y upgrade' > /etc/cron.d/updates
                touch /srv/reboots
                echo 'w+! /srv/reboots - - - - boot\\n' > /etc/tmpfiles.d/reboots.conf
                """);
    }
}
