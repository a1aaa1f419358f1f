package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Three hosts that each run Debian's Patroni and etcd, with one agent for each product. */
@Tag("quorum")
@Isolated("three hosts install packages and reboot under writes")
class SharedHostsIT {
    private static final String CLIENT = PatroniHosts.CLIENT;
    private static final String PATCH = "rota patch db --reboot always --stable 0s";

    private final PatroniHosts cluster;

    SharedHostsIT(@TempDir Path directory) throws IOException {
        cluster = new PatroniHosts(directory);
    }

    @AfterEach
    void remove() {
        cluster.close();
    }

    @Test
    void hostsArePatchedAndRebootedAndNeitherClusterLosesItsQuorum() throws IOException, InterruptedException {
        try {
            cluster.start(false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        cluster.sh(CLIENT, "start_coordinator");
        cluster.await("the coordinator answers", "rota nodes");
        Map<String, String> boots = new TreeMap<>();
        for (String node : PatroniHosts.NODES) {
            cluster.sh(node, "offer_update; . /opt/rota/deploy/src/test/resources/hosts/rota.sh; install_units");
            join(node, "db", "patroni");
            assertThat(join(node, "dcs", "etcd"))
                    .contains("as node " + node + "-etcd", "started rota-agent@etcd.service");
            boots.put(node, bootId(node));
        }
        awaitServing();
        String release = cluster.sh(CLIENT, "release installed");

        cluster.sh("n3", "systemctl stop etcd");
        assertThat(cluster.sh(CLIENT, "! " + PATCH + " --exclude n3").replaceAll("\\s+", " "))
                .contains("cluster dcs shares the host of n1, and the quorum needs 2 of 3", "[QUORUM]");
        cluster.sh("n3", "systemctl start etcd");
        awaitServing();

        cluster.sh(CLIENT, "systemd-run --unit members bash -c '. /shared/patroni.sh; count_members > /srv/members'");
        String output = cluster.sh(CLIENT, PATCH + " --apply");
        System.out.println(output);

        assertThat(output).contains("cluster dcs: n1-etcd with n1");
        List<String> samples = cluster.sh(CLIENT, "systemctl stop members; cat /srv/members")
                .lines()
                .toList();
        System.out.println("members of etcd and PostgreSQL that listen: "
                + samples.stream().collect(Collectors.groupingBy(s -> s, TreeMap::new, Collectors.counting())));
        assertThat(samples).contains("2 2").allMatch(sample -> sample.matches("[23] [23]"));
        for (String node : PatroniHosts.NODES) {
            assertThat(bootId(node)).isNotEqualTo(boots.get(node));
            assertThat(cluster.sh(node, "dpkg-query -W"))
                    .contains("postgresql-15\t" + release)
                    .doesNotContainPattern("libpq5\\S*\t" + release);
        }
        cluster.assertNoWriteLost();
        awaitServing();
    }

    private String join(String node, String name, String recipe) throws IOException, InterruptedException {
        return cluster.sh(
                node,
                cluster.sh(CLIENT, "rota tokens create --cluster " + name + " 2>/dev/null") + " --recipe " + recipe);
    }

    private String bootId(String node) throws IOException, InterruptedException {
        return cluster.sh(node, "cat /proc/sys/kernel/random/boot_id");
    }

    private void awaitServing() throws IOException, InterruptedException {
        cluster.await("all nodes serve", "[ $(rota nodes -o json | grep -c '\"serving\": true') = 6 ]");
    }
}
