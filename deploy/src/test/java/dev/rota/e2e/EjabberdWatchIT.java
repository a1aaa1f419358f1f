package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first node of a full stop fails while it is watched, after it has served. */
@Tag("ejabberd")
class EjabberdWatchIT {
    @Test
    void theRollbackAnnouncesTheLostWritesAndKeepsThem(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 2)) {
            EjabberdOperator operator = new EjabberdOperator(cluster);
            cluster.start(Map.of());
            operator.seed();
            cluster.addReleases();
            JsonObject plan = cluster.rota().plan("24.12", "--stable", "25s");
            assertThat(plan.toString()).contains("--watch-drained");
            cluster.rota("apply", Json.text(plan, "id")).orThrow("rota apply");
            while (cluster.hosts()
                            .run(
                                    "n2",
                                    "ejabberdctl status | grep -F 24.12 && ! systemctl cat ejabberd | grep rota-maintenance")
                            .exit()
                    != 0) {
                JsonObject rollout = cluster.rota().rollout();
                if (rollout.has("hold")) {
                    assertThat(cluster.rota().confirmManualSteps())
                            .as("%s", rollout.get("hold"))
                            .isTrue();
                }
            }
            cluster.ejabberdctl("n2", "register", "latecomer", "localhost", "secret");
            cluster.sh("n2", "systemctl stop ejabberd");

            operator.assertHeld(
                    cluster.rota("rollouts", "watch", "chat"),
                    "verify",
                    "NODE_UNHEALTHY",
                    "back in service",
                    "has exited");
            assertThat(cluster.sh("n1", "systemctl show -P ActiveState ejabberd"))
                    .isEqualTo("inactive");
            Processes.Outcome refused = cluster.rota("rollback", "chat", "--yes", "--output", "json");
            assertThat(refused.exit()).isNotZero();
            assertThat(refused.toString()).contains("DATA_LOST");

            cluster.rota("rollback", "chat", "--yes", "--accept-loss").orThrow("the rollback");
            operator.assertIntact("23.01");
            assertThat(cluster.sh(
                            "n2", "find /var/lib -path '*replaced*' -name 'passwd.*' -exec grep -l latecomer {} +"))
                    .isNotEmpty();
        }
    }
}
