package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.demo.IsolatedJvm;
import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Edits and certificates of Debian's ejabberd under systemd. */
@Tag("ejabberd")
@Isolated
class EjabberdConfigurationIT {
    private static final int UNAVAILABLE = 77;
    private static final String FILE = "/etc/ejabberd/ejabberd.yml";
    private static final String CERTIFICATES = "/etc/ejabberd/certs/localhost";
    private static final String REJECTED = "/var/lib/rota-agent/configuration/rejected";
    private static final String NEW_OPTION = "disable_sasl_scram_downgrade_protection";

    @Test
    void threeNodesUnderLoadTakeGoodEditsAndSurviveBadOnes(@TempDir Path directory)
            throws IOException, InterruptedException {
        int exit = IsolatedJvm.run(
                EjabberdReconfigurations.class,
                Scene.repository(),
                PackagedCluster.EJABBERD_23_01,
                List.of(directory.toString()));

        assumeTrue(exit != UNAVAILABLE, "this machine cannot run the test hosts");
        assertThat(exit)
                .as("exit code; the failed assertion is on standard error")
                .isZero();
    }

    @Test
    void anEditAtAManualStepIsValidatedAndRolledBack(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 1)) {
            EjabberdOperator operator = new EjabberdOperator(cluster);
            cluster.start(Map.of());
            operator.seed();
            cluster.addReleases();
            String original = cluster.sh("n1", "cat $1", FILE);
            cluster.apply(cluster.plan("24.12"), Scene.HELD);
            assertThat(Json.text(cluster.hold(), "code")).isEqualTo("MANUAL_STEP");

            cluster.sh("n1", "echo \"$1: maybe\" >> $2", NEW_OPTION, FILE);
            operator.assertHeld(
                    cluster.confirming(cluster.rota("rollouts", "watch", "chat")),
                    "backup",
                    "ejabberd 24.12",
                    NEW_OPTION);

            cluster.sh("n1", "sed -i 's/: maybe$/: true/' $1", FILE);
            cluster.expect(Scene.DONE, cluster.confirming(operator.answer("retry")));
            assertThat(operator.erlang("n1", "ejabberd_option:" + NEW_OPTION + "()"))
                    .isEqualTo("true");
            assertThat(cluster.rota("reconfigure", "chat").output()).contains("NOTHING_CHANGED");

            cluster.expect(
                    Scene.DONE, operator.run("plan", "chat", "--rollback-of", operator.rolloutId(), "--accept-loss"));

            operator.assertIntact("23.01");
            assertThat(cluster.sh("n1", "cat $1", FILE)).isEqualTo(original);
            assertThat(cluster.sh("n1", "cat $1/*$2", REJECTED, FILE)).contains(NEW_OPTION);
        }
    }

    @Test
    void aRejectedKeyLeavesItsWildcardSoThatTheNodeStillStarts(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 1)) {
            cluster.sh("n1", "mkdir -p $1; sed -i 's|/ejabberd.pem|/certs/*/*|' $2", CERTIFICATES, FILE);
            renew(cluster, "644");
            cluster.start(Map.of());
            assertThat(cluster.rota("reconfigure", "chat").output()).contains("NOTHING_CHANGED");
            renew(cluster, "600");
            String key = cluster.sh("n1", "cat $1/key", CERTIFICATES);

            cluster.apply(cluster.planned("reconfigure", "chat", "--last-good"), Scene.DONE);

            assertThat(cluster.sh("n1", "ls $1", CERTIFICATES).lines()).containsExactly("certificate", "key");
            String kept = cluster.sh("n1", "ls $1/*$2/key", REJECTED, CERTIFICATES);
            assertThat(cluster.rollout().toString()).contains(kept);
            assertThat(cluster.sh("n1", "cat $1", kept)).isEqualTo(key);
            assertThat(cluster.sh("n1", "stat -c '%U %a' $1 $2", REJECTED, kept).lines())
                    .containsExactly("root 700", "root 600");

            // Where Rota 1.2.0 has left it.
            String left = CERTIFICATES + "/key.rota-rejected-chat-0";
            cluster.sh("n1", "cp -p $1 $2", kept, left);
            cluster.apply(cluster.planned("restart", "chat", "--mode", "full-stop"), Scene.HELD);
            assertThat(Json.text(cluster.hold(), "phase")).isEqualTo("check");
            assertThat(cluster.hold().toString()).contains(left);
            cluster.rota("rollouts", "abort", "chat").orThrow("abort");
            cluster.expect(Scene.ENDED_BADLY, cluster.rota("rollouts", "watch", "chat"));

            cluster.apply(cluster.planned("reconfigure", "chat", "--last-good"), Scene.DONE);

            assertThat(cluster.sh("n1", "cat $1/*$2", REJECTED, left)).isEqualTo(key);
            cluster.apply(cluster.planned("restart", "chat", "--mode", "full-stop"), Scene.DONE);
        }
    }

    @Test
    void theSqlPoolOfANewVirtualHostCountsOnlyIfItHasADatabase(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 1)) {
            EjabberdOperator operator = new EjabberdOperator(cluster);
            cluster.hosts().install("n1", "erlang-p1-pgsql");
            cluster.start(Map.of());
            assertThat(cluster.rota("reconfigure", "chat").output()).contains("NOTHING_CHANGED");
            cluster.sh("n1", "sed -i 's/^hosts:/&\\n  - two.test/' $1", FILE);

            cluster.expect(Scene.DONE, operator.run("reconfigure", "chat"));

            assertThat(operator.erlang("n1", "ejabberd_sql_sup:is_started(<<\"two.test\">>)"))
                    .isEqualTo("true");
            cluster.ejabberdctl("n1", "register", "bob", "two.test", "secret");

            // No db_type names this database, as with a contributed module, and nothing listens on its port.
            cluster.sh("n1", """
                    sed -i 's/^hosts:/&\\n  - sql.test/' $1
                    echo 'host_config: {sql.test: {sql_type: pgsql, sql_server: 127.0.0.1}}' >> $1
                    ejabberdctl reload_config
                    """, FILE);
            await().atMost(Scene.LONG)
                    .untilAsserted(() -> assertThat(cluster.rota().nodes())
                            .singleElement()
                            .matches(node -> !Json.flag(node, "serving"))
                            .asString()
                            .contains("sql.test"));
        }
    }

    /** Writes a new certificate, and its key with that mode. */
    private static void renew(PackagedCluster cluster, String mode) throws IOException, InterruptedException {
        cluster.sh("n1", """
                cd $1
                openssl req -x509 -nodes -days 90 -subj /CN=localhost -keyout key -out certificate
                chmod $2 key
                """, CERTIFICATES, mode);
    }
}
