package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus judges the sample product under load: a good release passes, and one that fails requests stops at the canary. */
@Tag("engine")
class MetricGatesIT {
    private static final int ENDED_BADLY = 6;
    private static final String ERROR_RATIO = """
            sum(rate(sample_request_errors_total{instance=~"${nodes}"}[3s]))
              / sum(rate(sample_requests_total{instance=~"${nodes}"}[3s]))""";

    @Test
    void aHealthyReleaseThatFailsRequestsIsRolledBackAtTheCanary(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        // The scene takes its ports from the beginning of the same sequence.
        Ports ports = new Ports();
        ports.block(100);
        try (Prometheus prometheus = new Prometheus(Files.createDirectory(directory.resolve("prometheus")), ports);
                SampleScene scene = new SampleScene(
                        Files.createDirectory(directory.resolve("site")),
                        product -> product.configure(gates(prometheus, product)))) {
            Outcome refused = scene.rota().rota("plan", scene.cluster(), "--to", "1.1");
            assertThat(refused.exit()).isEqualTo(Scene.REFUSED);
            assertThat(refused.output()).contains("METRIC_QUERY", "no connection");

            scene.product().makeFlaky("1.2");
            scene.product().startLoad();
            scrape(prometheus, scene.product());

            String good = scene.plan("1.1", "--canary", "n1", "--on-failure", "rollback-node");
            assertThat(scene.rota().rota("plan", "show", good).output())
                    .contains("Metric gates", "errors: at most 0.05");
            scene.apply(good, Scene.DONE);
            scene.assertNobodyNoticed();
            scene.assertRuns("1.1");
            assertThat(verdicts(scene)).containsExactly("n1 done", "n2 done", "n3 done");
            assertThat(scene.rota().rota("rollouts", "show", scene.cluster()).output())
                    .containsPattern("n3 +errors +passed +0, max 0.05");

            scene.product().startLoad();
            Map<String, Integer> before = scene.counted();
            Outcome bad =
                    scene.apply(scene.plan("1.2", "--canary", "n1", "--on-failure", "rollback-node"), ENDED_BADLY);
            assertThat(scene.product().stopLoad().lostWrites()).isZero();
            scene.assertRuns("1.1");
            assertThat(verdicts(scene)).containsExactly("n1 failed");
            assertThat(Json.text(Json.object(scene.rota().rollout(), "rollback"), "why"))
                    .as(bad.output())
                    .containsPattern("n1 failed a metric gate: errors is outside its limits: 0\\.[12]\\d*, max 0.05");
            Path report = directory.resolve("report.html");
            scene.rota()
                    .rota("rollouts", "report", scene.cluster(), "--html", report.toString())
                    .orThrow("rota rollouts report");
            assertThat(report).content().contains("n1: metrics gate failed", ", max 0.05</td>");
            before.keySet().removeIf(operation -> operation.startsWith("n1 "));
            assertThat(scene.counted()).containsAllEntriesOf(before);
        }
    }

    private static Map<String, Object> gates(Prometheus prometheus, SampleProduct product) {
        Map<String, String> labels = new TreeMap<>();
        product.nodes().forEach(node -> labels.put(node, address(product, node)));
        List<Map<String, Object>> checks = List.of(
                Map.of("name", "errors", "query", ERROR_RATIO, "observe", "4s", "max", 0.05),
                Map.of(
                        "name",
                        "relative",
                        "query",
                        ERROR_RATIO,
                        "observe",
                        "4s",
                        "baseline",
                        Map.of("max_ratio", 2, "tolerance", 0.05)));
        return Map.of("metric_gates", Map.of("prometheus", prometheus.url(), "labels", labels, "checks", checks));
    }

    private static String address(SampleProduct product, String node) {
        return product.url(node).substring("http://".length());
    }

    private static void scrape(Prometheus prometheus, SampleProduct product) throws IOException, InterruptedException {
        List<Prometheus.Target> targets = product.nodes().stream()
                .map(node -> new Prometheus.Target(address(product, node), Map.of()))
                .toList();
        prometheus.start("sample", targets, Duration.ofMillis(500), List.of());
        await("every node has traffic")
                .atMost(Scene.LONG)
                .until(() ->
                        prometheus.query("rate(sample_requests_total[3s]) > 0").size() == targets.size());
    }

    private static List<String> verdicts(SampleScene scene) throws IOException, InterruptedException {
        return Json.list(scene.rota().rollout(), "nodes").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .flatMap(node -> Json.list(node, "gates").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .filter(gate -> Json.text(gate, "message").equals("metrics"))
                        .map(gate -> Json.text(node, "node") + " " + Json.text(gate, "outcome")))
                .toList();
    }
}
