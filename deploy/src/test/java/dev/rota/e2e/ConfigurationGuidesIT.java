package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Ports;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the guides whose example is a piece of configuration: the programs start with it, and print what the page shows. */
@Tag("engine")
class ConfigurationGuidesIT {
    private static final String COORDINATOR = "# coordinator.yaml";

    /** Publishes the sample's counters under the names that the guide to metric gates uses. Every request is fast. */
    private static final String RECORDING_RULES = """
            groups:
              - name: guide
                rules:
                  - {record: http_errors_total, expr: sample_request_errors_total}
                  - {record: http_requests_total, expr: sample_requests_total}
                  - {record: http_duration_seconds_bucket, expr: sample_requests_total, labels: {le: "0.1"}}
                  - {record: http_duration_seconds_bucket, expr: sample_requests_total, labels: {le: "+Inf"}}
            """;

    private final Path directory;
    private final Scene<SampleProduct> scene;
    private final SampleProduct product;
    private final GuideSession guide;
    private final Ports ports = new Ports();

    ConfigurationGuidesIT(@TempDir Path directory) throws IOException, InterruptedException, Unavailable {
        this.directory = directory;
        // The scene takes its ports from the beginning of the same sequence.
        ports.block(100);
        scene = new Scene<>(directory.resolve("site"), SampleProduct::new, 3, Optional.empty(), 1);
        product = scene.product();
        product.prepare();
        scene.rota().prepare();
        guide = GuideSession.on(scene.rota(), directory);
    }

    @AfterEach
    void stop() {
        scene.close();
    }

    @Test
    void theGuideToSmokeTestsWorksAsWritten() throws IOException, InterruptedException {
        for (String node : product.nodes()) {
            String failsBesideTheNewRelease = """
                    curl -s %s/version | grep -qF '"1.1"' || exit 0
                    echo refused
                    exit 1
                    """.formatted(product.url("n1"));
            Path check = Files.writeString(
                    directory.resolve(node + ".sh"), node.equals("n3") ? failsBesideTheNewRelease : "");
            YamlExample.of("smoke-tests.md", "# agent.yaml")
                    .replace("http://127.0.0.1:8080/search?q=", product.url(node) + "/kv/")
                    .replace("/usr/local/bin/check-mail", "sh, " + check)
                    .addTo(configuration(node));
        }
        start();
        assertThat(product.put("welcome", "Welcome")).isTrue();
        assertThat(guide.run(0, "rota-agent observe --smoke --config " + configuration("n3")))
                .contains("search", "mail queue");

        scene.rota().addReleases();
        scene.apply(scene.plan("1.1", "--gate-retry", "1s"), Scene.HELD);
        guide.open("smoke-tests.md");
        guide.set("chat", "shop");
        guide.set("'login'", "'mail queue'");
        guide.example("rota why", 0);
        // EjabberdHotFixIT has a product with accounts.
        guide.skip("rota nodes test-account");
        guide.assertFinished();
    }

    @Test
    void theGuideToMetricGatesWorksAsWritten() throws IOException, InterruptedException {
        try (Prometheus prometheus = prometheus()) {
            YamlExample.of("metric-gates.md", COORDINATOR)
                    .replace("chat", "shop")
                    .replace("https://prometheus.example.org", prometheus.url())
                    .replace("[2m]", "[3s]")
                    .replace("[10m]", "[3s]")
                    .replace("observe: 3m", "observe: 4s")
                    .replace("observe: 15m", "observe: 5s")
                    .addTo(configuration("coordinator"));
            product.makeFlaky("1.1");
            start();
            scene.rota().addReleases();
            product.startLoad();
            scrapeTheNodes(prometheus);

            scene.apply(scene.plan("1.1", "--canary", "n1"), Scene.HELD);
            guide.open("metric-gates.md");
            guide.set("chat", "shop");
            guide.example("rota why", 0);
            assertThat(guide.run(0, "rota rollouts show shop")).containsPattern("n1 +latency +passed");
            guide.assertFinished();
        }
    }

    @Test
    void theGuidesToPoliciesAndMonitoringWorkAsWritten() throws IOException, InterruptedException {
        String address = "127.0.0.1:" + ports.next();
        YamlExample.of("monitor.md", COORDINATOR)
                .replace("10.0.0.11:9743", address)
                .addTo(configuration("coordinator"));
        YamlExample.of("policies.md", COORDINATOR).addTo(configuration("coordinator"));
        new YamlExample("releases: {mirror: '%s'}".formatted(mirror())).addTo(configuration("coordinator"));
        start();

        guide.open("monitor.md");
        guide.set("10.0.0.11:9743", address);
        guide.example("curl", 0);
        String scrapeConfiguration = YamlExample.of("monitor.md", "rule_files:")
                .replace("/usr/share/rota", Scene.repository().resolve("deploy"))
                .text();
        Path file = Files.writeString(directory.resolve("scrape.yml"), scrapeConfiguration);
        try (Prometheus prometheus = prometheus()) {
            prometheus.promtool("check", "config", file.toString()).orThrow("promtool check config");
        }

        guide.open("policies.md");
        LocalDate later = LocalDate.now(ZoneOffset.UTC).plusDays(4);
        guide.run(0, "rota windows add sunday --zone UTC --duration 4h --start " + later + "T02:00");
        guide.run(0, "rota releases check");
        await().atMost(Scene.LONG)
                .untilAsserted(() -> assertThat(scene.rota("status").output()).contains("is closed"));
        guide.example("rota status", 0);
        guide.assertFinished();
    }

    private Path configuration(String program) {
        return scene.rota().data().resolveSibling(program + ".yaml");
    }

    private void start() throws IOException, InterruptedException {
        product.startCluster();
        scene.rota().start();
    }

    private Prometheus prometheus() throws IOException, InterruptedException {
        return new Prometheus(Files.createDirectory(directory.resolve("prometheus")), ports);
    }

    private void scrapeTheNodes(Prometheus prometheus) throws IOException, InterruptedException {
        List<Prometheus.Target> targets = product.nodes().stream()
                .map(node -> new Prometheus.Target(
                        product.url(node).substring("http://".length()), Map.of("instance", node + ":9100")))
                .toList();
        Path rules = Files.writeString(directory.resolve("rules.yml"), RECORDING_RULES);
        prometheus.start("sample", targets, Duration.ofMillis(500), List.of(rules));
        await("every node has traffic")
                .atMost(Scene.LONG)
                .until(() ->
                        prometheus.query("rate(http_requests_total[3s]) > 0").size() == targets.size());
    }

    /** A mirror with release 1.1, which is older than the policy requires. */
    private Path mirror() throws IOException, InterruptedException {
        guide.run(0, """
                set -e
                mkdir -p mirror/sample/notes
                cd mirror/sample
                cp %s/artifacts/sample-1.1.tar.gz .
                sha256sum sample-1.1.tar.gz > SHA256SUMS
                echo 'Rolling upgrades from 1.0 to 1.1 are supported.' > notes/1.1.md
                echo 'releases: [{version: "1.1", date: 2020-01-01, file: sample-1.1.tar.gz, checksum: SHA256SUMS}]' > index.yaml
                """.formatted(scene.directory()));
        return directory.resolve("mirror");
    }
}
