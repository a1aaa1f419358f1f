package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Edits and certificates of Debian's etcd and RabbitMQ. */
@Tag("quorum")
@Isolated("a query of etcd has two seconds, and RabbitMQ's starts saturate two cores")
class QuorumConfigurationIT {
    private static final String HOST = "host";
    private static final String APPLY = " --stable 0s --gate-every 200ms --gate-retry 30s --apply";
    private static final String MEMBERS = "systemctl show --property MainPID etcd-n1 etcd-n2 etcd-n3";
    private static final String COPY_N1 =
            "cd /srv/tls; for n in n2 n3; do cp -p n1.pem $n.pem; cp -p n1.key $n.key; done";

    private final SystemdHosts hosts;

    QuorumConfigurationIT(@TempDir Path directory) throws IOException {
        Path repository = Path.of(System.getProperty("rota.repository"));
        hosts = new SystemdHosts(
                new Site(repository, directory, 1, new Ports(), new Processes(directory)), List.of(HOST));
    }

    @BeforeEach
    void boot() throws IOException, InterruptedException {
        try {
            hosts.up("bookworm-quorum", false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
    }

    @AfterEach
    void remove() {
        hosts.close();
    }

    @Test
    void etcd() throws IOException, InterruptedException {
        sh("etcd_with_peer_tls; " + COPY_N1 + "; start_rota etcd n1 n2 n3");
        Until.holds("all members serve", Scene.LONG, () -> sh("serving etcd").equals("3"));
        String members = sh(MEMBERS);

        certificatesThatWereAlwaysWrongHoldARestart();
        certificatesOfAnotherMemberGiveWayToTheRenewedOnes();
        invalidSettingsAreRefused();
        assertThat(sh(MEMBERS)).isEqualTo(members);

        aFileAFlagAndADropInTakeEffect();
        anAddressInUseIsUndone();
    }

    private void certificatesThatWereAlwaysWrongHoldARestart() throws IOException, InterruptedException {
        assertThat(sh(Scene.HELD, "rota restart etcd --nodes n1" + APPLY)).containsPattern("127.0.1.[23]:2380");
        sh(Scene.ENDED_BADLY, "rota rollouts abort etcd; rota rollouts watch etcd");
        assertThat(sh("ls /var/lib/rota-n?/configuration/good")).isEqualTo("/var/lib/rota-n1/configuration/good");
    }

    private void certificatesOfAnotherMemberGiveWayToTheRenewedOnes() throws IOException, InterruptedException {
        sh("for n in 1 2 3; do issue n$n etcd 127.0.1.$n; done");
        String renewed = sh("cat /srv/tls/n2.pem");
        assertNothingPending("etcd");

        sh(COPY_N1);
        assertThat(sh(Scene.HELD, "rota restart etcd" + APPLY)).contains("/srv/tls/n2.pem", "127.0.1.2:2380");
        sh(Scene.ENDED_BADLY, "rota rollouts abort etcd; rota rollouts watch etcd");
        sh("rota reconfigure etcd --last-good" + APPLY);

        assertThat(sh("served 127.0.1.2:2380")).isEqualTo(renewed);
    }

    private void invalidSettingsAreRefused() throws IOException, InterruptedException {
        sh("echo 'heartbeat-interval: 900' >> /etc/etcd-n1.yaml");
        sh("echo ETCD_DATA_DIR=/var/lib/etcd/empty >> /etc/default/etcd-n2");
        sh("echo ETCD_SNAPSHOT_COUNT=hidden >> /etc/default/etcd-n3");

        assertThat(sh(Scene.REFUSED, "rota reconfigure etcd" + APPLY))
                .contains("CONFIGURATION_INVALID", "heartbeat-interval", "data-dir", "ETCD_SNAPSHOT_COUNT")
                .doesNotContain("hidden");
        sh("test ! -e /var/lib/etcd/empty; sed -i '$d' /etc/etcd-n1.yaml /etc/default/etcd-n[23]");
    }

    private void aFileAFlagAndADropInTakeEffect() throws IOException, InterruptedException {
        sh("echo 'quota-backend-bytes: 1000000000' >> /etc/etcd-n1.yaml");
        sh("sed -i 's/ARGS=\"/&--quota-backend-bytes 2000000000 /' /etc/default/etcd-n2");
        hosts.write(
                HOST,
                "/etc/systemd/system/etcd-n3.service.d/quota.conf",
                "[Service]\nEnvironment=ETCD_QUOTA_BACKEND_BYTES=3000000000\n");

        sh("rota reconfigure etcd" + APPLY);

        assertThat(sh("for n in 1 2 3; do etcd_quota $n; done").lines()).containsExactly("1e+09", "2e+09", "3e+09");
        assertNothingPending("etcd");
    }

    private void anAddressInUseIsUndone() throws IOException, InterruptedException {
        String good = sh("cat /etc/default/etcd-n3");
        sh("echo ETCD_LISTEN_CLIENT_URLS=http://127.0.1.1:2379 >> /etc/default/etcd-n3");

        sh(Scene.ENDED_BADLY, "rota reconfigure etcd" + APPLY);

        assertThat(sh("cat /etc/default/etcd-n3")).isEqualTo(good);
        assertThat(sh("cat /var/lib/rota-n3/configuration/rejected/*/etc/default/etcd-n3"))
                .endsWith("127.0.1.1:2379");
        assertThat(sh("etcd_quota 3")).isEqualTo("3e+09");
        assertNothingPending("etcd");
    }

    @Test
    void rabbitmq() throws IOException, InterruptedException {
        String process = "systemctl show --property MainPID rabbitmq-server";
        String restart = "rota reconfigure rabbitmq --mode full-stop" + APPLY;
        sh("rabbitmq_with_tls; start_rota rabbitmq n1");
        Until.holds("the node serves", Scene.LONG, () -> sh("serving rabbitmq").equals("1"));
        String first = sh(process);
        sh("rabbitmq-plugins enable rabbitmq_shovel");
        assertNothingPending("rabbitmq");

        // Erlang also refreshes its cache by itself, every two minutes.
        sh("issue broker rabbitmq 127.0.0.1; rota reconfigure rabbitmq --if-needed" + APPLY);
        assertThat(sh("served 127.0.0.1:5671")).isEqualTo(sh("cat /srv/tls/broker.pem"));

        sh("echo 'heartbeat = hidden' > /etc/rabbitmq/conf.d/tuning.conf");
        assertThat(sh(Scene.REFUSED, restart))
                .contains("CONFIGURATION_INVALID", "heartbeat")
                .doesNotContain("hidden");
        assertThat(sh(process)).isEqualTo(first);

        sh("echo 'heartbeat = 17' > /etc/rabbitmq/conf.d/tuning.conf; " + restart);
        assertThat(sh("rabbitmqctl eval 'application:get_env(rabbit, heartbeat).'"))
                .isEqualTo("{ok,17}");

        // This is the port for other nodes.
        sh("echo 'listeners.tcp.default = 25672' > /etc/rabbitmq/conf.d/clash.conf");
        assertThat(sh(Scene.ENDED_BADLY, restart)).containsPattern("n1 +start +failed");
        assertThat(sh("ls /etc/rabbitmq/conf.d")).isEqualTo("tuning.conf");
        assertThat(sh("ls /var/lib/rota-n1/configuration/rejected/*/etc/rabbitmq/conf.d"))
                .contains("clash.conf");
        assertThat(sh("served 127.0.0.1:5671")).isEqualTo(sh("cat /srv/tls/broker.pem"));
        assertNothingPending("rabbitmq");
    }

    private void assertNothingPending(String cluster) throws IOException, InterruptedException {
        assertThat(sh(Scene.REFUSED, "rota reconfigure " + cluster)).contains("NOTHING_CHANGED");
    }

    private String sh(String script) throws IOException, InterruptedException {
        return sh(Scene.DONE, script);
    }

    private String sh(int exit, String script) throws IOException, InterruptedException {
        Processes.Outcome outcome =
                hosts.run(HOST, ". /opt/rota/deploy/src/test/resources/quorum/fixture.sh; " + script);
        assertThat(outcome.exit()).as("%s: %s", script, outcome.output()).isEqualTo(exit);
        return outcome.output().strip();
    }
}
