package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** apt upgrades a node of Debian's ejabberd on Mnesia while a rollout waits. */
@Tag("ejabberd")
class PackagedManualUpgradeIT {
    private static final String INVOCATION = "systemctl show -P InvocationID ejabberd";

    @Test
    void theUpgradeIsFinishedWithoutRepeatingThatNode(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 3)) {
            EjabberdOperator operator = new EjabberdOperator(cluster);
            cluster.start(Map.of());
            cluster.addReleases();
            operator.seed();
            cluster.begin(cluster.plan("23.04", "--canary", "n1", "--pause-after", "canary"));
            await().atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(3))
                    .until(() -> !Json.text(cluster.rollout(), "state").equals("running")
                            && !cluster.rota().confirmManualSteps());
            assertThat(Json.text(cluster.rollout(), "state")).as(cluster.why()).isEqualTo("paused");

            cluster.hosts().install("n2", "ejabberd=23.04-1");
            operator.awaitOn("n2", "ejabberdctl status | grep -F 23.04");
            String started = cluster.sh("n2", INVOCATION);

            cluster.expect(Scene.HELD, operator.answer("resume"));
            assertThat(Json.text(cluster.hold(), "code")).as(cluster.why()).isEqualTo("VERSION_WRONG");
            PrintedAdvice advice = new PrintedAdvice(cluster::rota, "chat");
            advice.abort();
            advice.followDoctor();
            advice.run("upgrade chat --to 23.04 --if-needed");

            operator.assertIntact("23.04");
            assertThat(cluster.sh("n2", INVOCATION))
                    .as("ejabberd converts its data when it starts")
                    .isEqualTo(started);
            assertThat(cluster.sh("n2", "find /var/lib/rota-agent -name ejabberd.tar.zst"))
                    .as("a backup would have the wrong release")
                    .isEmpty();
            cluster.rota("doctor", "chat").orThrow("rota doctor");
        }
    }
}
