package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.demo.Http;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Network;
import dev.rota.demo.Processes;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Site;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import dev.rota.e2e.Prometheus.Sample;
import dev.rota.e2e.Prometheus.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's Prometheus scrapes three coordinators through a rollout with a hold, a failover and the loss of the majority. */
@Tag("soak")
class MetricsIT {
    private static final Path MONITORING = Path.of(System.getProperty("rota.repository"), "deploy/monitoring");
    private static final Path RULES = MONITORING.resolve("rota.rules.yml");

    /** The metrics address of each coordinator. */
    private final Map<String, String> addresses = new TreeMap<>();

    private Site site;
    private Stage stage;
    private Installation rota;
    private SampleProduct product;

    @SuppressWarnings("NullAway.Init") // set by the test, which may be skipped there
    private Prometheus prometheus;

    @BeforeEach
    void plan(@TempDir Path directory) throws IOException {
        Path repository = Path.of(System.getProperty("rota.repository")).toRealPath();
        List<Site> sites = new ArrayList<>();
        stage = new Stage(
                repository,
                directory,
                planned -> {
                    sites.add(planned);
                    return new SampleProduct(planned);
                },
                3,
                Optional.empty(),
                3,
                Network.LOOPBACK);
        site = sites.get(0);
        rota = stage.rota();
        product = (SampleProduct) stage.product();
    }

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void prometheusFollowsARolloutAcrossAFailover() throws IOException, InterruptedException, Unavailable {
        try (Prometheus server = new Prometheus(site.directory(), site.ports())) {
            prometheus = server;
            prometheus
                    .promtool("check", "rules", "--lint-fatal", RULES.toString())
                    .orThrow("promtool check rules");
            prometheus
                    .promtool(
                            "test",
                            "rules",
                            MONITORING.resolve("rota.rules.test.yml").toString())
                    .orThrow("promtool test rules");
            start();
            String first = hold();
            String second = failOver(first);
            finish();
            loseTheMajority(second);
            assertNothingIsLoadedWithoutTheKey(first);
        }
    }

    private void start() throws IOException, InterruptedException, Unavailable {
        product.watch();
        product.prepare();
        rota.prepare();
        List<Target> targets = new ArrayList<>();
        for (String name : rota.coordinators().names()) {
            JsonObject metrics = new JsonObject();
            metrics.addProperty("listen", "127.0.0.1:" + site.ports().next());
            JsonObject settings = Json.parse(Files.readString(config(name)));
            settings.add("metrics", metrics);
            Files.writeString(config(name), settings.toString());
            addresses.put(name, Json.text(metrics, "listen"));
            targets.add(new Target(Json.text(metrics, "listen"), Map.of("name", name)));
        }
        prometheus.start("rota", targets, Duration.ofSeconds(1), List.of(RULES));
        product.startCluster();
        rota.start();
        rota.addReleases();

        awaitValue("sum(rota_has_leader)", 3);
        awaitValue("sum(rota_nodes_serving)", 3);
        awaitValue("count(count by (kind) (rota_certificate_expiry_timestamp_seconds > time()))", 4);
        assertThat(prometheus.query("rota_agents_connected")).hasSize(1);
        for (String name : addresses.keySet()) {
            assertThat(get(name, "/readyz")).isPresent();
        }
    }

    /** Returns the leader. */
    private String hold() throws IOException, InterruptedException {
        product.fault("n2", "start", true);
        String plan = Json.text(rota.plan("1.1", "--stable", "0s", "--gate-every", "200ms"), "id");
        assertThat(rota.rota("apply", plan, "--wait").exit()).isEqualTo(Scene.HELD);
        String code = Json.text(Json.object(rota.rollout(), "hold"), "code");

        awaitValue("count(rota_hold_age_seconds{code='" + code + "'} > 0)", 1);
        awaitValue("sum(rota_rollouts{state='held'})", 1);
        awaitValue("sum(rota_nodes_serving)", 2);
        awaitValue("count(rota_mixed_versions_age_seconds < rota_mixed_versions_limit_seconds)", 1);
        awaitValue("count(rota_probes_total > 0)", 1);
        for (String name : addresses.keySet()) {
            prometheus.checkMetrics(get(name, "/metrics").orElseThrow()).orThrow("promtool check metrics");
        }
        assertTheDashboardHasData();
        String leader = leader();
        assertThat(Files.readString(rota.coordinators().log(leader)))
                .containsPattern(
                        "(?s)INFO dispatched step \\S+/n2.start.1 .*INFO result of step \\S+/n2.start.1 from n2: failed"
                                + ".*INFO rollout \\S+ is held at step \\S+/n2.start.1: " + code);
        return leader;
    }

    private void assertTheDashboardHasData() throws IOException, InterruptedException {
        JsonObject dashboard = Json.parse(Files.readString(MONITORING.resolve("rota.dashboard.json")));
        assertThat(Json.list(dashboard, "panels")).isNotEmpty();
        for (JsonElement panel : Json.list(dashboard, "panels")) {
            for (JsonElement target : Json.list(panel.getAsJsonObject(), "targets")) {
                String query = Json.text(target.getAsJsonObject(), "expr")
                        .replace("$job", "rota")
                        .replace("$cluster", ".*")
                        .replace("$__rate_interval", "5m");
                if (query.contains("rota_alarms")) {
                    assertThat(prometheus.query(query)).as(query).isEmpty();
                } else {
                    await(query)
                            .atMost(Scene.LONG)
                            .until(() -> !prometheus.query(query).isEmpty());
                }
            }
        }
    }

    /** Returns the new leader. */
    private String failOver(String leader) throws IOException, InterruptedException {
        double age = prometheus.query("rota_hold_age_seconds").get(0).value();
        rota.coordinators().kill(leader);

        awaitValue("count(rota_hold_age_seconds{name!='" + leader + "'} > " + age + ")", 1);
        awaitValue("sum(rota_leader)", 1);
        awaitValue("sum(rota_agents_connected)", 3);
        assertThat(prometheus.query("rota_step_duration_seconds_count"))
                .as("the steps that the new leader only replicated")
                .isEmpty();
        return leader();
    }

    private void finish() throws IOException, InterruptedException {
        product.heal();
        rota.rota("rollouts", "retry", product.cluster()).orThrow("rota rollouts retry");

        awaitValue("sum(rota_rollouts{state='succeeded'})", 1);
        awaitValue("sum(rota_nodes_serving)", 3);
        awaitValue("sum(rota_step_duration_seconds_count{phase='start', outcome='done'})", 2);
        assertThat(prometheus.query("rota_hold_age_seconds or rota_mixed_versions_age_seconds"))
                .isEmpty();
        assertThat(prometheus.query("ALERTS{alertstate='firing'}")).isEmpty();
    }

    /** The leader itself is left, because it is the member that could still name a leader. */
    private void loseTheMajority(String leader) throws InterruptedException {
        for (String name : addresses.keySet()) {
            if (!name.equals(leader)) {
                rota.coordinators().kill(name);
            }
        }

        awaitValue("sum(rota_has_leader)", 0);
        awaitValue("count(ALERTS{alertname='RotaNoLeader'})", 1);
        assertThat(get(leader, "/readyz")).isEmpty();
        assertThat(get(leader, "/healthz")).isPresent();
    }

    private void assertNothingIsLoadedWithoutTheKey(String name) throws IOException {
        JsonObject settings = Json.parse(Files.readString(config(name)));
        settings.remove("metrics");
        Files.writeString(config(name), settings.toString());
        Processes.Child plain = site.processes()
                .start(
                        "plain",
                        List.of(
                                rota.program("rota-coordinator"),
                                "serve",
                                "--config",
                                config(name).toString()),
                        Map.of("ROTA_JAVA_OPTS", "-Xlog:class+load"),
                        site.directory());

        await().atMost(Scene.LONG).until(() -> Files.readString(plain.log()).contains(" serves on "));
        assertThat(Files.readAllLines(plain.log()))
                .anyMatch(line -> line.contains("app.MetricsWiring "))
                .noneMatch(line -> line.contains("org.eclipse.jetty") || line.contains("io.prometheus"));
    }

    private Path config(String coordinator) {
        return site.directory().resolve("rota").resolve(coordinator + ".yaml");
    }

    private Optional<String> get(String coordinator, String path) throws InterruptedException {
        return Http.get("http://" + addresses.get(coordinator) + path);
    }

    private String leader() throws IOException, InterruptedException {
        return Objects.requireNonNull(
                prometheus.query("rota_leader == 1").get(0).labels().get("name"));
    }

    private void awaitValue(String query, double expected) {
        await(query)
                .atMost(Scene.LONG)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> prometheus.query(query).stream().map(Sample::value).toList(), List.of(expected)::equals);
    }
}
