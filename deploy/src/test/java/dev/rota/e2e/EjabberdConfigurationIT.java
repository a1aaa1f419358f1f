package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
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
            assertThat(cluster.sh("n1", "cat $1.rota-rejected-*", FILE)).contains(NEW_OPTION);
        }
    }
}
