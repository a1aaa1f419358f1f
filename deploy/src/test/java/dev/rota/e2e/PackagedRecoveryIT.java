package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Debian's ejabberd under systemd after a crash, a failed release or the loss of a node's files. */
@Tag("chaos")
class PackagedRecoveryIT {
    private static final int ENDED_BADLY = 6;

    private final PackagedCluster cluster;
    private final EjabberdOperator operator;

    PackagedRecoveryIT(@TempDir Path directory) throws IOException, InterruptedException {
        cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 2);
        operator = new EjabberdOperator(cluster);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void start() throws IOException, InterruptedException, Unavailable {
        cluster.start(Map.of());
        operator.seed();
    }

    /** Restarts the cluster, and cuts the power of n1 when a script succeeds there. */
    private void restartWithCrash(String moment) throws IOException, InterruptedException {
        String plan = cluster.rota("restart", "chat", "--stable", "0s", "--output", "json")
                .orThrow("rota restart");
        cluster.rota("apply", Json.text(Json.parse(plan), "id")).orThrow("rota apply");
        operator.awaitOn("n1", moment);
        cluster.sh("n1", "systemctl disable rota-agent");
        cluster.hosts().crash("n1");
        cluster.hosts().boot("n1");
        assertThat(cluster.sh("n1", "systemctl start ejabberd 2> /dev/null || systemctl show -P ActiveState ejabberd"))
                .as("a node without the cluster's data must not start")
                .isEqualTo("inactive");
        cluster.sh("n1", "systemctl start rota-agent");
        cluster.rota("rollouts", "watch", "chat").orThrow("the restart");
    }

    @Test
    void aLeaveIsCompletedAfterTheHostDiedInIt() throws IOException, InterruptedException, Unavailable {
        start();
        operator.erlang("n1", "ejabberd_hooks:add(ejabberd_stopping, fun() -> receive never -> ok end end, 1)");

        restartWithCrash("systemctl show -P ActiveState ejabberd | grep deactivating");

        operator.assertIntact("23.01");
    }

    @Test
    void aJoinIsRepeatedAfterTheHostDiedInIt() throws IOException, InterruptedException, Unavailable {
        start();
        // Freezes the joining VM when it is in the schema again, but has not copied all tables.
        operator.erlang("n2", """
                Until = fun Poll(Count) -> length(mnesia:table_info(schema, disc_copies)) =:= Count orelse begin timer:sleep(1), Poll(Count) end end,
                spawn(fun() -> Until(1), Until(2),
                  rpc:call(ejabberd@n1, erlang, apply, [fun() -> sys:suspend(mnesia_controller), file:write_file("frozen", "") end, []]) end)""");

        restartWithCrash("test -e /var/lib/ejabberd/frozen");

        operator.assertIntact("23.01");
    }

    /** 23.04 passes every check, and its unit then fails. */
    private void failNewRelease(String node) throws IOException, InterruptedException {
        cluster.addReleases();
        cluster.sh(node, """
                mkdir -p /etc/systemd/system/ejabberd.service.d
                printf '[Service]\\nExecStartPre=sh -c "dpkg-query -W ejabberd | grep 23.01"\\n' > /etc/systemd/system/ejabberd.service.d/fault.conf
                systemctl daemon-reload
                """);
    }

    @Test
    void aNodeWhoseReleaseDoesNotStartIsRolledBack() throws IOException, InterruptedException, Unavailable {
        start();
        failNewRelease("n2");

        var outcome = operator.run("plan", "chat", "--to", "23.04", "--on-failure", "rollback-all");

        assertThat(outcome.exit()).as("%s", outcome).isEqualTo(ENDED_BADLY);
        operator.assertIntact("23.01");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void anAbortedFullStopIsRolledBack(String failing) throws IOException, InterruptedException, Unavailable {
        start();
        failNewRelease(failing);
        operator.assertHeld(
                operator.run("plan", "chat", "--to", "23.04", "--mode", "full-stop"),
                failing.equals("n1") ? "join" : "start",
                "the unit ejabberd.service failed to start");
        assertThat(operator.answer("abort").exit()).isEqualTo(ENDED_BADLY);

        operator.run("plan", "chat", "--rollback-of", operator.rolloutId(), "--accept-loss")
                .orThrow("the rollback");

        operator.assertIntact("23.01");
    }

    /** If n1 fails, n2 has no backup and still counts itself a member. If n2 fails, n1 runs the new release. */
    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void theBackupsBringBackAClusterWithEveryNodeDown(String failing)
            throws IOException, InterruptedException, Unavailable {
        start();
        failNewRelease(failing);
        operator.assertHeld(
                operator.run("plan", "chat", "--to", "23.04"), "join", "the unit ejabberd.service failed to start");
        assertThat(operator.answer("abort").exit()).isEqualTo(ENDED_BADLY);
        String survivor = failing.equals("n1") ? "n2" : "n1";
        cluster.ejabberdctl(survivor, "register", "later", "localhost", "secret");
        cluster.sh(survivor, "systemctl stop ejabberd");

        operator.run("plan", "chat", "--rollback-of", operator.rolloutId(), "--from-backups", "--accept-loss")
                .orThrow("the rollback");

        operator.assertIntact("23.01");
    }

    @Test
    void theDoctorsCommandsBringBackANodeAfterAnAbort() throws IOException, InterruptedException, Unavailable {
        start();
        // The configuration breaks when n1 leaves, which is after the check.
        operator.erlang(
                "n1", "ejabberd_hooks:add(ejabberd_stopping, fun() -> file:write_file(\"broken\", \"\") end, 1)");
        cluster.sh(
                "n1",
                "echo '[ ! -e /var/lib/ejabberd/broken ] || EJABBERD_CONFIG_PATH=/dev/null' >> /etc/default/ejabberd");
        operator.assertHeld(operator.run("restart", "chat"), "start", "rejects");
        assertThat(operator.answer("abort").exit()).isEqualTo(ENDED_BADLY);
        cluster.sh("n1", "rm /var/lib/ejabberd/broken");
        assertThat(cluster.hosts().run("n1", "systemctl start ejabberd").exit()).isNotZero();
        String advice =
                "rota-agent try ejabberd --config FILE --set release.version=23.01 --set peer.member=ejabberd@n2 --yes --phase ";
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(cluster.rota("doctor", "chat").output()).contains(advice));

        for (String phase : List.of("start", "join")) {
            cluster.sh("n1", advice.replace("FILE", "/etc/rota/agent.yaml") + phase);
        }
        cluster.rota("doctor", "chat", "--fix", "--wait").orThrow("rota doctor");

        operator.assertIntact("23.01");
    }

    @Test
    void nodesOutsideTheirUnitOrStuckInItEndUpRunningInIt() throws IOException, InterruptedException, Unavailable {
        start();
        cluster.sh("n1", "systemctl stop ejabberd; ejabberdctl start; ejabberdctl started");
        cluster.ejabberdctl("n2", "join_cluster", "ejabberd@n1");
        assertThat(cluster.rota("restart", "chat", "--dry-run").orThrow("planning"))
                .contains("outside its unit", "deactivating");

        operator.run("restart", "chat").orThrow("the restart");

        operator.assertIntact("23.01");
    }

    @Test
    void aBackupRebuildsANodeAndRestoresItsData() throws IOException, InterruptedException, Unavailable {
        start();
        operator.contribute("n1", "contributed");
        operator.run("restart", "chat").orThrow("the restart");
        cluster.ejabberdctl("n1", "unregister", "alice", "localhost");

        // The procedure of the manual.
        cluster.sh("n1", """
                systemctl stop ejabberd
                rm -r /etc/ejabberd /etc/default/ejabberd /var/lib/ejabberd
                cd "$(mktemp -d)"
                archive=$(echo /var/lib/rota-agent/backups/*/n1/ejabberd.tar.zst)
                rota-agent try /opt/rota/deploy/doc/examples/files.yaml --phase restore --yes --set archive="$archive" --set directory="$PWD"
                cp -a node/files/. /
                cp -a conf/. /etc/ejabberd/
                rota-agent try ejabberd --config /etc/rota/agent.yaml --phase join --set peer.member=ejabberd@n2 --yes
                """);
        assertThat(operator.erlang("n1", "mod_local:call()")).isEqualTo("contributed");
        operator.run("nodes", "restore", "n1", "--accept-loss").orThrow("the restore");

        operator.assertIntact("23.01");
    }

    /** n2 is reached through erl_call, and n1 through ejabberdctl. */
    @Test
    void aNodeWithoutEpmdAndCookieFileIsRestarted() throws IOException, InterruptedException, Unavailable {
        for (String node : cluster.product().nodes()) {
            cluster.sh(
                    node,
                    "echo ERL_DIST_PORT=5210 >> /etc/default/ejabberd; echo '-setcookie other' > /etc/ejabberd/vm.args");
        }
        cluster.sh("n1", "rm /usr/lib/erlang/erts-*/bin/erl_call");
        cluster.start(Map.of());
        cluster.ejabberdctl("n1", "register", "alice", "localhost", "secret");

        operator.run("restart", "chat").orThrow("the restart");

        assertThat(cluster.product().verify("23.01")).isEmpty();
        assertThat(cluster.ejabberdctl("n1", "registered_users", "localhost")).isEqualTo("alice");
    }
}
