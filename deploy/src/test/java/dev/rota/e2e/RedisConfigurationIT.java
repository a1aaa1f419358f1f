package dev.rota.e2e;

import static dev.rota.e2e.RedisHosts.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Edits of Debian's Redis and its Sentinel are activated or undone, although each failover rewrites the files. The tests share a cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("quorum")
@Isolated("a Sentinel that is starved for two seconds suspends its failovers")
class RedisConfigurationIT {
    private static final String APPLY = " --apply --stable 0s --gate-every 500ms --gate-retry 45s";
    private static final String RECONFIGURE = "reconfigure redis" + APPLY;
    private static final String SERVER = " /etc/redis/redis.conf";
    private static final String SENTINEL = " /etc/redis/sentinel.conf";

    private RedisHosts hosts;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        hosts = new RedisHosts(directory);
        hosts.start();
    }

    @AfterAll
    void remove() {
        hosts.close();
    }

    @Test
    @Order(0)
    void anUnsavedSettingPreventsARestartAndIsNoEdit() throws IOException, InterruptedException {
        assertSettled();
        hosts.sh("n2", "cli config set notify-keyspace-events Ex");

        assertThat(hosts.rota(Scene.REFUSED, "restart redis" + APPLY)).contains("unsaved notify-keyspace-events");
        assertThat(hosts.rota(Scene.REFUSED, RECONFIGURE)).contains("NOTHING_CHANGED");

        hosts.sh("n2", "cli config rewrite");
    }

    @Test
    @Order(1)
    void invalidEditsAreRefused() throws IOException, InterruptedException {
        List<String> before = processes();
        hosts.sh("n2", "echo 'maxmemry private-value' >>" + SERVER);
        hosts.sh("n3", "echo 'sentinel parallel-sync mymaster 2' >>" + SENTINEL);

        String refusal = hosts.rota(Scene.REFUSED, RECONFIGURE);

        hosts.sh("n2", "sed -i '$d'" + SERVER);
        hosts.sh("n3", "sed -i '$d'" + SENTINEL);
        assertThat(refusal)
                .contains("CONFIGURATION_INVALID", "maxmemry", "parallel-sync")
                .doesNotContain("private-value");
        assertThat(processes()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void theHandoverKeepsTheMasterauthThatARefusalAskedFor() throws IOException, InterruptedException {
        String restart = "restart redis --nodes n1" + APPLY;
        hosts.sh("n1", "cli config set masterauth ''; cli config rewrite");
        assertThat(hosts.rota(Scene.REFUSED, restart)).contains("UNSUPPORTED_INSTALLATION", "masterauth");
        hosts.sh("n1", "echo \"masterauth $REDISCLI_AUTH\" >>" + SERVER);

        hosts.rota(Scene.DONE, restart);

        assertThat(hosts.sh("n1", "grep ^masterauth" + SERVER)).contains("open%sesame#1");
        assertThat(hosts.sh("n1", "cli info replication")).contains("master_link_status:up");
        assertSettled();
    }

    @Test
    @Order(3)
    void editsOfBothFilesTakeEffectOnEveryHost() throws IOException, InterruptedException {
        hosts.sh("n1", "start_writer");
        for (String node : NODES) {
            hosts.sh(node, "echo 'maxmemory 200mb' >>" + SERVER);
            hosts.sh(node, "echo 'sentinel parallel-syncs mymaster 2' >>" + SENTINEL);
        }

        hosts.rota(Scene.DONE, RECONFIGURE);

        for (String node : NODES) {
            assertThat(hosts.sh(node, "cli config get maxmemory; sentinel master mymaster"))
                    .contains("maxmemory\n209715200", "parallel-syncs\n2");
            assertThat(hosts.sh(node, "grep -h '^[a-z]'" + SERVER + SENTINEL).lines())
                    .contains("maxmemory 200mb", "sentinel parallel-syncs mymaster 2");
        }
    }

    /** The validation uses a socket of its own, so it passes. */
    @Test
    @Order(4)
    void anEditThatKeepsThePrimaryFromStartingIsUndone() throws IOException, InterruptedException {
        String edited = primary();
        hosts.sh(edited, "echo 'unixsocket /run/missing/socket' >>" + SERVER);

        hosts.rota(Scene.ENDED_BADLY, RECONFIGURE);

        assertThat(hosts.sh(edited, "grep -rl /run/missing /etc/redis /var/lib/rota-agent/configuration/rejected"))
                .matches("/var/lib/rota-agent/configuration/rejected/[^/]+/etc/redis/redis.conf");
        assertThat(hosts.sh(edited, "cli info replication")).contains("master_link_status:up");
        assertThat(hosts.sh(edited, "grep ^replicaof" + SERVER))
                .isEqualTo("replicaof 10.77.0.1" + primary().substring(1) + " 6379");
        hosts.sh("n1", "stop_writer");
        hosts.assertNoWriteLost();
        assertSettled();
    }

    @Test
    @Order(5)
    void theEditOfAReplicaThatIsLeftOutIsKeptAndReported() throws IOException, InterruptedException {
        String primary = primary();
        String replica = primary.equals("n2") ? "n3" : "n2";
        String restart = "restart redis --nodes " + primary + APPLY.replace(" --apply", "");
        String earlier = hosts.rota(Scene.DONE, restart).replaceFirst("(?s).*rota (apply \\w+ --wait).*", "$1");
        hosts.sh(replica, "echo 'maxmemory 300mb' >>" + SERVER);

        assertThat(hosts.rota(Scene.REFUSED, restart)).contains("[SELECTION]");
        hosts.rota(Scene.DONE, earlier);

        String plan = hosts.rota(Scene.DONE, "restart redis");
        String copy = hosts.sh(replica, "find /var/lib -name 'server.dropped-*'");
        assertThat(copy).isNotEmpty().isSubstringOf(plan);
        assertThat(hosts.sh(replica, "tail -n 1 " + copy)).isEqualTo("maxmemory 300mb");
    }

    private void assertSettled() throws IOException, InterruptedException {
        List<String> before = processes();
        hosts.rota(Scene.DONE, RECONFIGURE + " --if-needed");
        assertThat(processes()).isEqualTo(before);
        assertThat(hosts.rota(Scene.DONE, "doctor redis")).doesNotContain("warning");
    }

    private List<String> processes() throws IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        for (String node : NODES) {
            ids.add(hosts.sh(node, "systemctl show --value -p MainPID redis-server redis-sentinel"));
        }
        return ids;
    }

    private String primary() throws IOException, InterruptedException {
        return hosts.sh("n1", "primary_host");
    }
}
