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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's etcd is upgraded from 3.4 to 3.5, with three voters in the inventory and a learner outside it. */
@Tag("quorum")
class EtcdLearnerIT {
    private static final String HOST = "host";
    private static final String VERSIONS = "curl -s http://127.0.0.1:23791/version";

    private final SystemdHosts hosts;

    EtcdLearnerIT(@TempDir Path directory) throws IOException {
        Site site = new Site(
                Path.of(System.getProperty("rota.repository")), directory, 1, new Ports(), new Processes(directory));
        hosts = new SystemdHosts(site, List.of(HOST));
    }

    @AfterEach
    void remove() {
        hosts.close();
    }

    @Test
    void anUpgradeDoesNotSucceedWhileALearnerKeepsTheClusterVersionBack() throws IOException, InterruptedException {
        try {
            hosts.up("bookworm-etcd", false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        sh(
                "etcd_with_learner; first_etcdctl put before upgrade; first_etcdctl role add reader; start_rota etcd n1 n2 n3");
        Until.holds("all nodes serve", Scene.LONG, () -> sh("serving etcd").equals("3"));
        String next = sh("/srv/etcd-3.5/usr/bin/etcd --version | sed -n 's/^etcd Version: //p'");
        sh("rota releases add etcd " + next + " --file /tmp/etcd.tar");

        String output = sh("rota upgrade etcd --to " + next + " --yes --stable 0s 2>&1 || echo exit $?");

        assertThat(output)
                .contains("Rota does not upgrade the learner n4", "STEP_FAILED")
                .contains("the cluster version stays behind, because the learner n4")
                .endsWith("exit " + Scene.HELD);
        assertThat(sh(VERSIONS)).contains("\"etcdserver\":\"" + next, "\"etcdcluster\":\"3.4.0\"");

        sh("systemctl stop etcd-n4; cp /srv/etcd-3.5/usr/bin/etcd /srv/n4/bin; systemctl start etcd-n4");
        Until.holds("the cluster version is 3.5", Scene.LONG, () -> sh(VERSIONS).contains("\"etcdcluster\":\"3.5.0\""));

        assertThat(sh("rota rollouts retry etcd; rota rollouts watch etcd; rota rollouts show etcd"))
                .containsPattern("compared \\d+ items on n1, n2, n3 \\(keys, learner, member");
    }

    private String sh(String script) throws IOException, InterruptedException {
        return hosts.sh(HOST, ". /opt/rota/deploy/src/test/resources/quorum/fixture.sh; " + script)
                .replaceAll("\\s+", " ");
    }
}
