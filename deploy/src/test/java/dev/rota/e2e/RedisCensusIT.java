package dev.rota.e2e;

import static dev.rota.e2e.RedisHosts.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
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

/** No rollout of Debian's Redis succeeds with keys or users missing, and ordinary use holds none. The tests share a cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("quorum")
@Isolated("a Sentinel that is starved for two seconds suspends its failovers")
class RedisCensusIT {
    private static final String QUICKLY = " --stable 0s --gate-every 500ms";
    private static final String RESTART = "restart redis --apply" + QUICKLY;
    private static final String FULL_STOP = RESTART + " --mode full-stop";
    private static final String FILE = " /etc/redis/redis.conf";
    private static final String APP = "cli acl setuser app on '>app-pass' '~*' +@read +@write -@dangerous";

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
    void persistenceThatDiffersFromTheFileIsRefused() throws IOException, InterruptedException {
        hosts.sh("n1", "sed -i 's/^appendonly no/appendonly yes/'" + FILE);
        assertRefused("n1: appendonly is no in the running server and yes in its configuration");

        hosts.sh("n1", "sed -i 's/^appendonly yes/appendonly no/'" + FILE + "; cli config set appendonly yes");
        assertRefused("n1: appendonly is yes in the running server and no in its configuration");

        hosts.sh("n1", "cli config set appendonly no");
    }

    @Test
    @Order(1)
    void anAccountThatLacksACommandIsRefused() throws IOException, InterruptedException {
        hosts.sh("n2", "cli acl setuser default -replicaof");
        assertRefused("n2: The account default cannot run 'REPLICAOF'");
        hosts.sh("n2", "cli acl setuser default +@all");

        hosts.sh("n2", "echo 'rename-command SAVE hidden' >>" + FILE + "; systemctl restart redis-server");
        assertRefused("n2: The account default cannot run 'SAVE', or the command is renamed");
        hosts.sh("n2", "sed -i /^rename-command/d" + FILE + "; systemctl restart redis-server");
    }

    /** From here on, n1's agent has the account that the manual recommends. */
    @Test
    @Order(2)
    void anOldPrimaryThatCannotFollowIsStopped() throws IOException, InterruptedException {
        String rights = hosts.sh("n1", "sed -n 's/^user rota on >PASSWORD //p' /opt/rota/deploy/doc/products/redis.md")
                .replace("|", "\\|");
        everywhere("cli acl setuser rota on '>rota-pass' " + rights
                + "; cli config set save '3600 1'; cli config rewrite");
        hosts.sh("n1", "use_account rota:rota-pass");
        hosts.awaitServing();
        hosts.sh("n1", "cli acl setuser rota -replicaof");

        assertThat(
                        hosts.sh(
                                "n1",
                                "! rota-agent try redis --config /etc/rota/agent.yaml --phase drain --set hop.mode=soft --yes 2>&1"))
                .contains("NOPERM");

        assertThat(hosts.sh("n1", "systemctl show --value -p ActiveState redis-server"))
                .isEqualTo("inactive");
        hosts.sh("n1", "systemctl start redis-server");
        hosts.await("n1", "cli info replication | grep master_link_status:up");
        hosts.awaitServing();
    }

    @Test
    @Order(3)
    void aUserThatOnlyThePrimaryHasHoldsTheHandover() throws IOException, InterruptedException {
        String primary = primary();
        hosts.sh(primary, APP + "; cli config rewrite");

        assertThat(hosts.rota(Scene.HELD, RESTART + " --nodes " + primary))
                .contains("the members differ", "CENSUS_DIFFERS", "'user app'");
        assertThat(primary()).isEqualTo(primary);

        everywhere(APP + "; cli config rewrite");
        hosts.rota(Scene.DONE, "rollouts retry redis");
        hosts.rota(Scene.DONE, "rollouts watch redis");

        assertThat(primary()).isNotEqualTo(primary);
        assertThat(hosts.sh(primary(), "REDISCLI_AUTH=app-pass cli --user app set order x"))
                .isEqualTo("OK");
    }

    @Test
    @Order(4)
    void fiveRolloutsUnderALoadThatCreatesDeletesAndExpiresKeysAreNotHeld() throws IOException, InterruptedException {
        hosts.sh("n1", "start_writer; rota releases add redis 8.0.2 --package redis-server=8.0.2");
        hosts.rota(Scene.DONE, "releases review redis 8.0.2 --accept");
        hosts.sh(primary(), "load_function");

        for (String rollout :
                List.of(RESTART, FULL_STOP, "upgrade redis --to 8.0.2 --yes" + QUICKLY, RESTART, FULL_STOP)) {
            String output = hosts.rota(Scene.DONE, rollout);
            assertThat(output)
                    .containsPattern("compared \\d+ items on n1, n2, n3 \\(function, keys")
                    .doesNotContain("the members differ");
        }

        hosts.await(primary(), "cli info stats | grep '^expired_keys:[1-9]'");
        assertThat(hosts.sh(primary(), "cli info commandstats")).contains("cmdstat_del", "cmdstat_lpush");
        hosts.sh("n1", "stop_writer");
        hosts.assertNoWriteLost();
    }

    /** The configuration is right, but the dump does not outlive the server, as in a runtime directory. */
    @Test
    @Order(5)
    void aPrimaryThatStartsEmptyIsHeldBeforeAReplicaCopiesIt() throws IOException, InterruptedException {
        String primary = primary();
        List<String> replicas = NODES.stream().filter(n -> !n.equals(primary)).toList();
        hosts.sh(primary, "before_start 'rm -f /var/lib/redis/dump.rdb'");

        assertThat(hosts.rota(Scene.HELD, FULL_STOP)).contains("CENSUS_DIFFERS", "before the other nodes start");

        assertThat(hosts.sh(primary, "cli dbsize")).isEqualTo("0");
        for (String replica : replicas) {
            assertThat(hosts.sh(replica, "systemctl show --value -p ActiveState redis-server"))
                    .isEqualTo("inactive");
        }

        hosts.sh(replicas.get(0), "cp /var/lib/redis/dump.rdb /shared");
        hosts.sh(
                primary,
                "before_start 'install -o redis /shared/dump.rdb /var/lib/redis'; systemctl restart redis-server");
        hosts.rota(Scene.DONE, "rollouts retry redis");
        hosts.rota(Scene.DONE, "rollouts watch redis");
        hosts.assertNoWriteLost();
        hosts.sh(primary, "before_start true");
    }

    @Test
    @Order(6)
    void aFullStopComesBackAlthoughThePrimaryHasMovedSinceItsPlan() throws IOException, InterruptedException {
        String planned = primary();
        String plan = hosts.sh(
                "n1", "rota restart redis --mode full-stop -o json" + QUICKLY + " | grep -om 1 '[0-9a-f]\\{64\\}'");
        hosts.rota(Scene.DONE, RESTART + " --nodes " + planned);

        hosts.rota(Scene.DONE, "apply " + plan + " --wait");

        hosts.assertNoWriteLost();
    }

    private void assertRefused(String reason) throws IOException, InterruptedException {
        assertThat(hosts.rota(Scene.REFUSED, FULL_STOP)).contains("[UNSUPPORTED_INSTALLATION]", reason);
    }

    private void everywhere(String commands) throws IOException, InterruptedException {
        for (String node : NODES) {
            hosts.sh(node, commands);
        }
    }

    private String primary() throws IOException, InterruptedException {
        return hosts.sh("n1", "primary_host");
    }
}
