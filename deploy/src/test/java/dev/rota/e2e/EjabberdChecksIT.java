package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the ejabberd recipe refuses, on one node from Debian's package. */
@Tag("ejabberd")
class EjabberdChecksIT {
    private static final String VERIFY = "rota-agent try ejabberd --phase verify --yes --config /etc/rota/agent.yaml";
    private static final String LIMIT_STANZAS =
            "sed -i 's/max_stanza_size: .*/max_stanza_size: 1/' /etc/ejabberd/ejabberd.yml && systemctl restart ejabberd";
    private static final String SUSPEND_SESSIONS =
            "HOME=~ejabberd /usr/lib/erlang/bin/erl_call -sname ejabberd@n1 -a 'sys suspend [ejabberd_c2s_sup]'";

    @ParameterizedTest
    @ValueSource(strings = {PackagedCluster.EJABBERD_23_01, PackagedCluster.EJABBERD_26_07})
    void aNodeThatRejectsClientsFailsVerifyAndAContainerIsRefused(String image, @TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, image, 1)) {
            cluster.start(Map.of());
            cluster.sh("n1", VERIFY);

            // The listener stays open, but serves no client. 26.07 offers its features despite the size limit.
            cluster.sh("n1", image.equals(PackagedCluster.EJABBERD_23_01) ? LIMIT_STANZAS : SUSPEND_SESSIONS);
            Outcome rejected = cluster.hosts().run("n1", VERIFY);
            assertThat(rejected.output()).contains("cannot open an XMPP stream on port 5222");
            assertThat(rejected.exit()).isOne();

            cluster.sh("n1", "systemctl stop ejabberd");
            cluster.restartAgent("n1", Map.of("spool", "/var/lib/docker/volumes/ejabberd/_data"));
            Awaitility.await("the agent has reconnected")
                    .atMost(Scene.LONG)
                    .untilAsserted(
                            () -> assertThat(cluster.rota("restart", "chat").output())
                                    .contains("UNSUPPORTED_INSTALLATION", "ejabberd is a container installation"));
        }
    }

    @Test
    void aDrainKeepsTheSocketOfCtlOverHttp(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_26_07, 1)) {
            cluster.start(Map.of());
            // 26.07 names a temporary socket after a hash of the cookie, and crashes if that name contains a slash.
            cluster.sh("n1", """
                    apt-get -y --no-install-recommends install curl
                    sed -i '/^listen:/a\\  - {port: "unix:ctl.sock", module: ejabberd_http, request_handlers: {/ctl: ejabberd_ctl}}' /etc/ejabberd/ejabberd.yml
                    systemctl stop ejabberd
                    printf chatcookie > ~ejabberd/.erlang.cookie
                    systemctl start ejabberd
                    echo CTL_OVER_HTTP=ctl.sock >> /etc/default/ejabberd
                    """);

            cluster.sh("n1", VERIFY.replace("verify", "drain"));
            assertThat(cluster.sh("n1", "sh -x /usr/sbin/ejabberdctl status 2>&1"))
                    .contains("--unix-socket", "is running");
            assertThat(cluster.sh("n1", "ss -Hlnt")).doesNotContain(":5222");
            cluster.sh("n1", VERIFY.replace("verify", "undrain"));

            new EjabberdOperator(cluster)
                    .run("restart", "chat", "--mode", "full-stop")
                    .orThrow("the restart");
        }
    }

    @Test
    void aStoppedMemberDoesNotHoldARollbackFromBackups(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 3)) {
            EjabberdOperator operator = new EjabberdOperator(cluster);
            cluster.start(Map.of());
            operator.seed();
            cluster.addReleases();
            operator.run("plan", "chat", "--to", "23.04").orThrow("the upgrade");
            cluster.sh("n3", "systemctl stop ejabberd");

            operator.run("plan", "chat", "--rollback-of", operator.rolloutId(), "--from-backups", "--accept-loss")
                    .orThrow("the rollback");

            operator.assertIntact("23.01");
        }
    }
}
