package dev.rota.e2e;

import static dev.rota.e2e.PatroniHosts.CLIENT;
import static dev.rota.e2e.PatroniHosts.NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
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

/** Rota follows Patroni's tags, and holds before a slot, an extension or etcd is lost. The tests share a cluster, under writes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("quorum")
@Isolated("three hosts install packages, and Patroni has three seconds to answer")
class PatroniCensusIT {
    private static final String QUICKLY = " --apply --stable 0s";
    private static final String SLOTS = "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical'";

    private PatroniHosts cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        cluster = new PatroniHosts(directory);
        try {
            cluster.start(false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        cluster.sh("n1", "ctl edit-config --force -p wal_level=logical -s 'ignore_slots=[{name: feed}]'");
        cluster.startRota();
    }

    @AfterAll
    void remove() {
        cluster.close();
    }

    @Test
    @Order(0)
    void aDelayedReplicaThatCannotBePromotedIsNotAwaited() throws IOException, InterruptedException {
        configure("n3", "{}", "1h");
        assertThat(cluster.rota(Scene.DONE, "restart db --dry-run"))
                .contains("pg-n3 is a delayed replica that Patroni may promote");
        configure("n3", "{nofailover: true, nosync: true}", "1h");
        sql("CREATE TABLE bulk AS SELECT generate_series(1, 200000); ANALYZE bulk");

        assertThat(cluster.rota(Scene.DONE, "restart db" + QUICKLY))
                .doesNotContain("behind the leader", "delayed replica", "the members differ");
        assertThat(cluster.leader()).isEqualTo("n2");
        cluster.rota(Scene.DONE, "restart db --exclude n3" + QUICKLY);

        assertThat(cluster.leader()).isEqualTo("n1");
        assertThat(sqlAt("n3", "SELECT to_regclass('bulk') IS NULL")).isEqualTo("t");
        configure("n3", "{}", "0");
        cluster.assertNoWriteLost();
    }

    @Test
    @Order(1)
    void strictSynchronousModeNeedsAReplicaThatMayBeSynchronous() throws IOException, InterruptedException {
        configure("n3", "{nosync: true}", "0");
        cluster.sh("n1", "ctl edit-config --force -s synchronous_mode=true -s synchronous_mode_strict=true");
        cluster.await("n2 is synchronous", "sql 'SHOW synchronous_standby_names' | grep pg-n2");

        assertThat(cluster.rota(Scene.DONE, "restart db --dry-run"))
                .contains("without pg-n2 no replica is left that may be synchronous")
                .doesNotContain("without pg-n3");

        cluster.sh("n1", "ctl edit-config --force -s synchronous_mode=false -s synchronous_mode_strict=false");
    }

    @Test
    @Order(2)
    void aLogicalSlotHoldsTheSwitchoverUntilItIsPermanent() throws IOException, InterruptedException {
        configure("n3", "{failover_priority: 2}", "0");
        sql("CREATE PUBLICATION feed FOR TABLE writes");
        sql("SELECT pg_create_logical_replication_slot('feed', 'pgoutput')");

        assertThat(cluster.rota(Scene.HELD, "restart db --nodes n1" + QUICKLY))
                .contains("the members differ", "CENSUS_DIFFERS", "n2, n3 lack 'slot feed', which n1 has");
        assertThat(cluster.leader()).isEqualTo("n1");

        String last = sql("SELECT max(id) FROM writes");
        cluster.sh(
                "n1",
                "ctl edit-config --force -s ignore_slots=null -s 'slots={feed: {type: logical, database: postgres, plugin: pgoutput}}'");
        cluster.await(
                "the replicas have the slot",
                "sql_at n2 \"%s\" | grep feed && sql_at n3 \"%s\" | grep feed".formatted(SLOTS, SLOTS));
        cluster.rota(Scene.DONE, "rollouts retry db");
        cluster.rota(Scene.DONE, "rollouts watch db");

        assertThat(cluster.leader()).as("the highest priority").isEqualTo("n3");
        assertThat(Integer.parseInt(sql("SELECT count(*) FROM writes WHERE id > " + last)))
                .as("the slot still has every insert")
                .isPositive()
                .isLessThanOrEqualTo(
                        Integer.parseInt(
                                sql(
                                        "SELECT count(*) FROM pg_logical_slot_peek_binary_changes("
                                                + "'feed', NULL, NULL, 'proto_version', '1', 'publication_names', 'feed') WHERE get_byte(data, 0) = ascii('I')")));
    }

    @Test
    @Order(3)
    void aPatchThatRenamesAnExtensionsLibraryIsHeldAfterTheFirstReplica() throws IOException, InterruptedException {
        for (String node : NODES) {
            cluster.sh(node, "offer_geo 2.4; dpkg --install /srv/geo/geo.deb; offer_geo 2.5");
        }
        sql("CREATE EXTENSION geo; CREATE TABLE places AS SELECT '1 .. 2'::seg");

        assertThat(cluster.rota(Scene.HELD, "patch db --reboot never" + QUICKLY))
                .contains("CENSUS_DIFFERS", "'library $libdir/geo-2.4' is gone on n1");

        assertThat(sqlAt("n2", "TABLE places")).isEqualTo("1 .. 2");
        assertThat(sqlAt("n3", "TABLE places")).isEqualTo("1 .. 2");
        cluster.rota(Scene.DONE, "rollouts abort db");
        for (String node : NODES) {
            cluster.sh(node, "offer_geo 2.4; dpkg --install /srv/geo/geo.deb");
        }
    }

    /** Only Patroni is joined. */
    @Test
    @Order(4)
    void etcdThatIsNotEnabledHoldsAPatchBeforeASecondHostReboots() throws IOException, InterruptedException {
        for (String node : NODES) {
            cluster.sh(node, "systemctl disable etcd patroni patroni@15-main");
        }

        String output = cluster.rota(Scene.HELD, "patch db --reboot always" + QUICKLY);

        assertThat(output)
                .contains("etcd.service runs but is not enabled", "etcd.service may be part of a quorum")
                .contains("CENSUS_DIFFERS", "'service etcd.service' is gone on n1");
        assertThat(cluster.sh("n2", "systemctl is-active etcd")).isEqualTo("active");
        assertThat(cluster.sh("n3", "systemctl is-active etcd")).isEqualTo("active");
        cluster.assertNoWriteLost();
    }

    private void configure(String node, String tags, String delay) throws IOException, InterruptedException {
        cluster.sh(node, "configure '%s' %s".formatted(tags, delay));
    }

    private String sql(String statement) throws IOException, InterruptedException {
        return cluster.sh(CLIENT, "sql \"" + statement + "\"");
    }

    private String sqlAt(String node, String statement) throws IOException, InterruptedException {
        return cluster.sh(CLIENT, "sql_at " + node + " \"" + statement + "\"");
    }
}
