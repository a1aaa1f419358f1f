package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.rabbitmq.RabbitProduct;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a restart of a real RabbitMQ would discard. */
@Tag("quorum")
class RabbitTransientIT {
    private static final Map<String, String> GUEST = Map.of("Authorization", "Basic Z3Vlc3Q6Z3Vlc3Q=");
    private static final int TRANSIENT = 1;
    private static final int PERSISTENT = 2;

    @Test
    void aRestartAsksOnlyAboutWhatItWouldDiscard(@TempDir Path directory) throws IOException, InterruptedException {
        try (var scene = new Scene<>(
                directory, site -> RabbitProduct.fromTarballs(site, "3.13.7", "4.2.5"), 1, Optional.empty(), 1)) {
            scene.startWithReleases();
            try (Churn api = new Churn(scene, List.of(scene.product().api("n1")), GUEST)) {
                api.send("PUT", "/queues/%2F/orders", "{\"durable\":true}");
                api.send("PUT", "/queues/%2F/replies", "{\"durable\":false,\"auto_delete\":true}");
                publish(api, "orders", PERSISTENT);
                assertThat(restartPlan(scene)).doesNotContain("rota data accept");

                publish(api, "orders", TRANSIENT);
                api.send("PUT", "/queues/%2F/jobs", "{\"durable\":false}");
            }

            String refusal = scene.expect(
                            Scene.REFUSED, scene.rota("restart", "queues", "--mode", "full-stop", "--apply"))
                    .output();
            assertThat(refusal.replaceAll("\\s+", " "))
                    .contains(
                            "DATA_NOT_ACCEPTED", "transient messages", "orders in /", "non-durable queues", "jobs in /")
                    .doesNotContain("replies");

            scene.expect(
                    Scene.DONE, scene.rota("data", "accept", "queues", "transient messages", "non-durable queues"));
            assertThat(restartPlan(scene)).doesNotContain("rota data accept");
        }
    }

    private static String restartPlan(Scene<?> scene) throws IOException, InterruptedException {
        return scene.rota("restart", "queues", "--mode", "full-stop", "--dry-run")
                .orThrow("planning")
                .replaceAll("\\s+", " ");
    }

    private static void publish(Churn api, String queue, int mode) throws IOException, InterruptedException {
        api.send("POST", "/exchanges/%2F/amq.default/publish", """
                {"properties":{"delivery_mode":%d},"routing_key":"%s","payload":"hello","payload_encoding":"string"}""".formatted(mode, queue));
    }
}
