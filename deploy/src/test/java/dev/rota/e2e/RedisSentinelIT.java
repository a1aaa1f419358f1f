package dev.rota.e2e;

import static dev.rota.e2e.RedisHosts.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Debian's Redis with Sentinel on three systemd hosts, with passwords, under writes. The primary n1 has no persistence. */
@Tag("quorum")
@Isolated("a Sentinel that is starved for two seconds suspends its failovers")
class RedisSentinelIT {
    private static final String UPGRADE = "rota upgrade redis --to 8.0.2 --yes --stable 0s --gate-every 500ms";

    private final RedisHosts hosts;

    RedisSentinelIT(@TempDir Path directory) throws IOException {
        hosts = new RedisHosts(directory);
    }

    @AfterEach
    void remove() {
        hosts.close();
    }

    @Test
    void anUpgradeToTheNextSeriesLosesNoAcknowledgedWrite() throws IOException, InterruptedException {
        hosts.start();
        sh("n1", "start_writer; rota releases add redis 8.0.2 --package redis-server=8.0.2");
        sh("n1", "rota releases review redis 8.0.2 --accept");
        assertThat(sh("n1", "rota patch redis --dry-run 2>&1")).contains("kept at 7.0.15");

        aDeadSentinelOnThePrimaryRefusesThePlan();
        aReleaseThatDoesNotStartIsRolledBackOnBothReplicas();
        aLaggingReplicaHoldsTheTurnOfTheOneWithADeadSentinel();

        assertThat(sh("n1", "rota plan redis --rollback-of redis-2 2>&1 || true"))
                .contains("NO_WAY_BACK", "the last one has been drained");
        sh("n1", "rota restart redis --mode full-stop --stable 0s --apply");
        sh("n1", "stop_writer");
        hosts.assertNoWriteLost();
        for (String node : NODES) {
            assertThat(sh(node, "cli info server")).contains("redis_version:8.0.2");
        }
    }

    private void aDeadSentinelOnThePrimaryRefusesThePlan() throws IOException, InterruptedException {
        sh("n1", "systemctl stop redis-sentinel");

        assertThat(sh("n1", "rota plan redis --to 8.0.2 2>&1 || true")).contains("QUORUM", "n1");
        assertThat(sh("n2", "rota-agent observe --config /etc/rota/agent.yaml"))
                .contains("the Sentinel of 10.77.0.11 does not answer");

        sh("n1", "systemctl start redis-sentinel");
    }

    private void aReleaseThatDoesNotStartIsRolledBackOnBothReplicas() throws IOException, InterruptedException {
        sh("n2", "cli config set save '3600 1'; cli config rewrite");
        sh("n3", "refuse_to_start 8.0.2");

        assertThat(sh("n1", UPGRADE + " --on-failure rollback-all 2>&1 || echo exit $?"))
                .endsWith("exit 6");

        assertThat(sh("n2", "head -c 9 $(find /var/lib -path '*/.rota-replaced-*/1/var/lib/redis/dump.rdb')"))
                .as("n2 was upgraded first, and wrote a dump that 7.0 cannot read")
                .isEqualTo("REDIS0012");
        for (String node : NODES) {
            assertThat(sh(node, "cli info server")).contains("redis_version:7.0.15");
        }
        sh("n3", "refuse_to_start none");
    }

    /** A paused replica keeps its link and its heartbeat, but applies nothing. */
    private void aLaggingReplicaHoldsTheTurnOfTheOneWithADeadSentinel() throws IOException, InterruptedException {
        sh("n3", "systemctl stop redis-sentinel");
        sh("n2", "cli client pause 600000 write");

        assertThat(sh("n1", UPGRADE + " --gate-retry 30s --again repaired 2>&1 || true"))
                .contains("NOT_OK_TO_STOP", "n3 is not ok to stop", "the replica 10.77.0.12 is")
                .containsPattern("at fault +n2");

        sh("n2", "cli client unpause");
        sh("n1", "rota rollouts retry redis; rota rollouts watch redis");
        assertThat(sh("n1", "cli role")).startsWith("slave");
    }

    private String sh(String host, String commands) throws IOException, InterruptedException {
        return hosts.sh(host, commands);
    }
}
