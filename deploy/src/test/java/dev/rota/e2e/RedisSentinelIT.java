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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Debian's Redis with Sentinel on three systemd hosts, with passwords, under writes. The primary n1 has no persistence. */
@Tag("quorum")
@Isolated("a Sentinel that is starved for two seconds suspends its failovers")
class RedisSentinelIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String UPGRADE = "rota upgrade redis --to 8.0.2 --yes --stable 0s --gate-every 500ms";

    private final SystemdHosts hosts;

    RedisSentinelIT(@TempDir Path directory) throws IOException {
        hosts = new SystemdHosts(
                new Site(
                        Path.of(System.getProperty("rota.repository")),
                        directory,
                        1,
                        new Ports(),
                        new Processes(directory)),
                NODES);
    }

    @AfterEach
    void remove() {
        hosts.close();
    }

    @Test
    void anUpgradeToTheNextSeriesLosesNoAcknowledgedWrite() throws IOException, InterruptedException {
        join();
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
        assertThat(Files.readAllLines(hosts.shared().resolve("acknowledged"))).hasSizeGreaterThan(1000);
        for (String node : NODES) {
            assertThat(sh(node, "cli info server")).contains("redis_version:8.0.2");
            assertThat(sh(node, "lost")).as("writes missing on " + node).isEqualTo("0");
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

    private void join() throws IOException, InterruptedException {
        try {
            hosts.up("trixie-redis", false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        for (String node : NODES) {
            sh(node, "set_up bookworm");
        }
        sh("n1", "start_coordinator");
        await("n1", "rota status");
        for (String node : NODES) {
            await(node, "formed");
            assertThat(sh(node, sh("n1", "rota tokens create 2>/dev/null") + "; start_agent"))
                    .contains("Found redis 7.0.15");
        }
        await("n1", "[ $(rota nodes --output json | grep -c '\"serving\": true') = 3 ]");
    }

    private void await(String host, String condition) throws IOException, InterruptedException {
        Until.holds(
                condition, Scene.LONG, () -> hosts.run(host, script(condition)).exit() == 0);
    }

    private String sh(String host, String commands) throws IOException, InterruptedException {
        return hosts.sh(host, script(commands));
    }

    private static String script(String commands) {
        return ". /opt/rota/deploy/src/test/resources/redis/fixture.sh; " + commands;
    }
}
