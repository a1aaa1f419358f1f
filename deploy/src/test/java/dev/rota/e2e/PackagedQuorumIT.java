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
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The recipes etcd and rabbitmq on a systemd host, with a root agent and servers that run as their own users. */
@Tag("quorum")
@Isolated("every member runs bcrypt for each query with a password, and a query has four seconds")
class PackagedQuorumIT {
    private static final String HOST = "host";

    private final Site site;
    private final SystemdHosts hosts;

    PackagedQuorumIT(@TempDir Path directory) throws IOException {
        site = new Site(
                Path.of(System.getProperty("rota.repository")), directory, 1, new Ports(), new Processes(directory));
        hosts = new SystemdHosts(site, List.of(HOST));
    }

    @BeforeEach
    void boot() throws IOException, InterruptedException {
        CondaEnvironment old = new CondaEnvironment(site, "etcd", "3.3.15");
        try {
            old.prepare();
            hosts.up("bookworm-quorum", false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        Path shared = Files.createDirectory(hosts.shared().resolve("old"));
        for (String program : List.of("etcd", "etcdctl")) {
            Files.copy(
                    old.prefix().resolve("bin/" + program),
                    shared.resolve(program),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @AfterEach
    void remove() {
        hosts.close();
    }

    @Test
    void packagedEtcdNeedsNoParameters() throws IOException, InterruptedException {
        sh("packaged_etcd; etcdctl put before upgrade; start_rota etcd n1");
        awaitServing("etcd", 1);
        sh("rota releases add etcd 3.4.23 --package etcd-server=3.4.23");

        sh("echo DAEMON_ARGS=--ca-file= >> /etc/default/etcd; systemctl restart etcd");
        String pid = sh("systemctl show --property MainPID etcd");
        assertThat(sh("! roll plan etcd --to 3.4.23 --mode full-stop"))
                .contains("does not run with this member's flags", "-ca-file");
        assertThat(sh("systemctl show --property MainPID etcd")).isEqualTo(pid);

        sh("sed -i /^DAEMON_ARGS/d /etc/default/etcd; systemctl restart etcd");
        sh("rota rollouts retry etcd; rota rollouts watch etcd");

        assertThat(sh("etcdctl endpoint status; etcdctl get before")).contains("3.4.23", "upgrade");
    }

    @Test
    void copiedEtcdBinariesWithCertificatesAndAPassword() throws IOException, InterruptedException {
        sh("secure_etcd; secure_etcdctl --user root:secret put before upgrade; start_rota etcd n1 n2 n3");
        awaitServing("etcd", 3);

        sh("rota releases add etcd 3.4.23 --file /tmp/etcd.tar; roll plan etcd --to 3.4.23");
        sh("test -x /srv/n1/bin/etcdutl");
        sh("roll restart etcd");
        sh("roll restart etcd --mode full-stop");

        assertThat(sh("secure_etcdctl --user root:secret endpoint status --cluster")
                        .lines())
                .hasSize(3)
                .allMatch(member -> member.contains("3.4.23"));
        assertThat(sh("secure_etcdctl --user root:secret get before")).contains("upgrade");
    }

    @Test
    void packagedRabbitMqNeedsNoParameters() throws IOException, InterruptedException {
        sh("packaged_rabbitmq; rabbitmqctl add_vhost kept; start_rota rabbitmq n1");
        awaitServing("rabbitmq", 1);

        sh("rota releases add rabbitmq 3.10.9 --file /tmp/new.deb; roll plan rabbitmq --to 3.10.9 --mode full-stop");

        assertThat(sh("systemctl is-active rabbitmq-server; rabbitmqctl list_vhosts; rota nodes rabbitmq"))
                .contains("kept", "3.10.9");
        assertThat(sh("rota logs rabbitmq --phase finalize"))
                .as("the rebalancing")
                .contains("\"result\":\"ok\"");
    }

    private void awaitServing(String cluster, int nodes) throws IOException, InterruptedException {
        try {
            Until.holds(
                    "all nodes serve",
                    Scene.LONG,
                    () -> sh("serving " + cluster).equals(String.valueOf(nodes)));
        } catch (IOException e) {
            throw new AssertionError(sh("rota-agent observe --config /etc/rota/n1.yaml || true"), e);
        }
    }

    private String sh(String script) throws IOException, InterruptedException {
        return hosts.sh(HOST, ". /opt/rota/deploy/src/test/resources/quorum/fixture.sh; " + script);
    }
}
