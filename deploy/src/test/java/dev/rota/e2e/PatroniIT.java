package dev.rota.e2e;

import static dev.rota.e2e.PatroniHosts.CLIENT;
import static dev.rota.e2e.PatroniHosts.NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The recipe patroni on Debian's packages, under writes. The agents join without parameters, and the cases share one cluster. */
@Tag("quorum")
@Isolated("three hosts install packages, and Patroni has three seconds to answer")
class PatroniIT {
    private static final String QUICKLY = " --stable 0s --gate-retry 30s";
    private static final String BROKEN = "15.99";

    private final PatroniHosts cluster;

    PatroniIT(@TempDir Path directory) throws IOException {
        cluster = new PatroniHosts(directory);
    }

    @AfterEach
    void remove() {
        cluster.close();
    }

    @Test
    void minorReleasesLoseNoAcknowledgedWrite() throws IOException, InterruptedException {
        try {
            cluster.start(false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        String old = cluster.sh(CLIENT, "release installed");
        String next = cluster.sh(CLIENT, "offer_update; release offered");
        assumeFalse(old.equals(next), "Debian offers only one minor release of PostgreSQL 15");
        cluster.sh(CLIENT, "start_coordinator; build_broken " + BROKEN);
        cluster.await("the coordinator answers", "rota nodes");
        for (String node : NODES) {
            String join = cluster.sh(CLIENT, "rota tokens create --cluster db 2>/dev/null");
            assertThat(cluster.sh(node, "offer_update; join_rota " + join)).contains("Found patroni " + old);
        }
        cluster.await("all nodes serve", "[ $(rota nodes -o json | grep -c '\"serving\": true') = 3 ]");

        refusals();
        aPatchKeepsTheRelease(old, next);
        aReleaseThatDoesNotStartIsRolledBack(old);
        aLaggingReplicaHoldsTheUpgrade(old, next);
        theRollbackKeepsTheData(old);
        aFullStopKeepsTheLeader(old);
    }

    private void refusals() throws IOException, InterruptedException {
        assertThat(rota(3, "upgrade db --to 16.4 --package postgresql-16=16.4 --yes"))
                .contains("a major release of PostgreSQL needs pg_upgrade");

        cluster.sh("n1", "patronictl -c /etc/patroni/config.yml pause --wait");
        assertThat(rota(3, "restart db --dry-run")).contains("Patroni is paused");
        cluster.sh("n1", "patronictl -c /etc/patroni/config.yml resume --wait");

        cluster.sh("n2", "sed -i s/rest-pass/not-reloaded/ /etc/patroni/config.yml");
        assertThat(rota(3, "restart db --dry-run")).contains("would refuse a switchover (not authenticated)");
        cluster.sh("n2", "sed -i s/not-reloaded/rest-pass/ /etc/patroni/config.yml");

        cluster.sh("n2", "echo auto > /etc/postgresql/15/main/start.conf");
        assertThat(rota(3, "restart db --dry-run")).contains("would start PostgreSQL without Patroni");
        cluster.sh("n2", "echo manual > /etc/postgresql/15/main/start.conf");
    }

    /** libpq5 is built from the same source as the server. */
    private void aPatchKeepsTheRelease(String old, String next) throws IOException, InterruptedException {
        rota(0, "patch db --nodes n3 --reboot never --apply" + QUICKLY);

        assertThat(cluster.sh("n3", "dpkg-query -W"))
                .contains("postgresql-15\t" + old, "postgresql-client-15\t" + old)
                .containsPattern("libpq5\\S*\t" + next);
    }

    private void aReleaseThatDoesNotStartIsRolledBack(String old) throws IOException, InterruptedException {
        add(old, BROKEN, "--file /tmp/broken.deb");

        assertThat(rota(6, "upgrade db --yes --on-failure rollback-all --to " + BROKEN + QUICKLY))
                .contains("PostgreSQL does not start", "removed_setting", "n2 rolled back to " + old);

        assertRuns(old);
        assertThat(cluster.leader()).isEqualTo("n1");

        rota(7, "upgrade db --yes --again held --to " + BROKEN + QUICKLY);
        rota(0, "rollback db --yes");
        assertRuns(old);
        assertThat(cluster.leader()).isEqualTo("n1");
    }

    private void aLaggingReplicaHoldsTheUpgrade(String old, String next) throws IOException, InterruptedException {
        add(old, next, "--package postgresql-15=%s --package postgresql-client-15=%s".formatted(next, next));
        // Patroni would undo pg_wal_replay_pause().
        String replay =
                cluster.sh(CLIENT, "sql_at n3 \"SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup'\"");
        cluster.sh("n3", "kill -STOP " + replay);
        cluster.sh(CLIENT, "sql 'CREATE TABLE bulk AS SELECT generate_series(1, 100000)'");
        // Any start of this unit by a maintainer script would also start the clusters of the host.
        for (String node : NODES) {
            cluster.sh(node, "systemctl stop postgresql");
        }

        assertThat(rota(7, "upgrade db --yes --to " + next + QUICKLY))
                .contains("NOT_OK_TO_STOP")
                .containsPattern("pg-n3 is \\d+ bytes behind the leader pg-n1")
                .doesNotContainPattern("n\\d stop running");

        cluster.sh("n3", "kill -CONT " + replay);
        assertThat(rota(0, "rollouts retry db") + rota(0, "rollouts watch db")).contains("succeeded");

        assertRuns(next);
        assertThat(cluster.leader()).isNotEqualTo("n1");
        assertThat(cluster.sh("n1", "journalctl -u patroni -o cat"))
                .containsSubsequence("received switchover request with leader=pg-n1", "Stopping patroni.service");
        assertThat(cluster.sh(CLIENT, "sql 'SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)'"))
                .as("the timeline after exactly one change of leader")
                .isEqualTo("00000002");
        for (String node : NODES) {
            assertThat(cluster.sh(node, "systemctl show --value -p ActiveState postgresql"))
                    .isEqualTo("inactive");
        }
    }

    private void theRollbackKeepsTheData(String old) throws IOException, InterruptedException {
        rota(0, "rollback db --yes");
        assertRuns(old);
    }

    /** After a switchover, the node that starts first would be on an old timeline, and would wait for the others for ever. */
    private void aFullStopKeepsTheLeader(String old) throws IOException, InterruptedException {
        String leader = cluster.leader();

        rota(0, "restart db --mode full-stop --apply" + QUICKLY);

        assertRuns(old);
        assertThat(cluster.leader()).isEqualTo(leader);
    }

    private void add(String old, String version, String source) throws IOException, InterruptedException {
        rota(0, "releases add patroni " + version + " " + source);
        rota(0, "releases review patroni " + version + " --from " + old + " --accept");
    }

    private void assertRuns(String version) throws IOException, InterruptedException {
        for (String node : NODES) {
            assertThat(cluster.sh(CLIENT, "sql_at " + node + " 'SHOW server_version'"))
                    .startsWith(version + " ");
        }
        cluster.assertNoWriteLost();
    }

    private String rota(int exit, String arguments) throws IOException, InterruptedException {
        return cluster.rota(exit, arguments);
    }
}
