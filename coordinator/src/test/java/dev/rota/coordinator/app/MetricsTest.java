package dev.rota.coordinator.app;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.fixture.Recordings;
import dev.rota.coordinator.http.HttpListener;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.loop.ClusterConfig.Settings;
import dev.rota.wire.agent.v1.StepOutcome;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics and health checks of a coordinator with simulated agents, read over HTTP. */
class MetricsTest {
    private static final Path DEPLOY = Path.of("../deploy");
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Instant CA_EXPIRY = Instant.parse("2036-01-01T00:00:00Z");
    private static final String HOLD_AGE = "rota_hold_age_seconds{cluster=\"chat\",code=\"STEP_FAILED\"}";
    private static final String FAILED_STARTS =
            "rota_step_duration_seconds_count{cluster=\"chat\",outcome=\"failed\",phase=\"start\"}";

    private Shop shop;
    private Coordinator coordinator;
    private HttpListener listener;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        shop = new Shop(directory);
        coordinator = shop.coordinator();
        listener = listen(0);
    }

    @AfterEach
    void stop() throws IOException {
        listener.close();
        shop.close();
    }

    @Test
    void aHoldAgesAndEndsWithItsAnswer() throws IOException, InterruptedException {
        String rollout = holdAtStart();
        shop.at(Shop.NOON.plusSeconds(90));

        assertThat(samples())
                .containsEntry(HOLD_AGE, 90.0)
                .containsEntry("rota_rollouts{cluster=\"chat\",state=\"held\"}", 1.0)
                .containsEntry("rota_rollouts{cluster=\"chat\",state=\"succeeded\"}", 0.0)
                .containsEntry("rota_nodes_serving{cluster=\"chat\"}", 2.0)
                .containsEntry(FAILED_STARTS, 1.0);
        assertThat(scrape()).doesNotContain(rollout, "n1", "n2", "ada", "it broke");

        shop.stepsEnd("start", StepOutcome.STEP_OUTCOME_DONE);
        control(rollout, Event.Control.RETRY);
        awaitState(rollout, "succeeded");

        assertThat(samples())
                .doesNotContainKey(HOLD_AGE)
                .containsEntry("rota_rollouts{cluster=\"chat\",state=\"held\"}", 0.0)
                .containsEntry("rota_rollouts{cluster=\"chat\",state=\"succeeded\"}", 1.0)
                .containsEntry(FAILED_STARTS, 1.0)
                .containsEntry(FAILED_STARTS.replace("failed", "done"), 3.0);
        assertThat(scrape()).doesNotContain("rota_mixed_versions");
    }

    @Test
    void mixedVersionsAgeUntilTheyAreAnAlarm() throws IOException, InterruptedException {
        holdWithMixedVersionsForTwoDays();

        assertThat(samples())
                .containsEntry("rota_mixed_versions_age_seconds{cluster=\"chat\"}", 172_800.0)
                .containsEntry("rota_mixed_versions_limit_seconds{cluster=\"chat\"}", 86_400.0)
                .containsEntry("rota_alarms{cluster=\"chat\",code=\"MIXED_TOO_LONG\"}", 1.0);
    }

    @Test
    void aFailedCheckHasNoCountOfReleases() throws IOException, InterruptedException {
        holdAtStart();
        releasesChecked("");
        assertThat(samples()).containsEntry("rota_releases_available{cluster=\"chat\"}", 1.0);
        releasesChecked("connection refused");
        assertThat(samples())
                .doesNotContainKey("rota_releases_available{cluster=\"chat\"}")
                .containsEntry("rota_releases_unknown{cluster=\"chat\"}", 1.0);
    }

    private void releasesChecked(String problem) {
        coordinator
                .config()
                .use(coordinator
                        .config()
                        .settings()
                        .with(new ReleaseSettings(
                                Optional.empty(),
                                Optional.empty(),
                                Map.of(),
                                URI.create("http://127.0.0.1/"),
                                "",
                                List.of(),
                                Map.of(
                                        "chat",
                                        new ReleasePolicy("night", false, Duration.ZERO, Optional.empty(), false)))));
        ReleaseWatch watch = new ReleaseWatch(
                coordinator.config().inventory().clusters().get(0).recipe(),
                Shop.NOON,
                "the mirror",
                problem,
                new TreeMap<>(Map.of(Version.parse("99"), Shop.NOON)),
                new ReleaseWatch.PolicyState("BAD_ARTIFACT", "forged"));
        coordinator
                .proposer()
                .submit(() -> coordinator
                        .proposer()
                        .propose(new Entry.RegistryChanged(
                                "",
                                "chat",
                                coordinator
                                        .stateReader()
                                        .get()
                                        .registry()
                                        .withWatches(new TreeMap<>(Map.of("chat", watch))))))
                .join();
    }

    @Test
    void aDisconnectedAgentIsStillConfigured() throws IOException, InterruptedException {
        shop.disconnect("n2");

        assertThat(samples())
                .containsEntry("rota_agents_configured{cluster=\"chat\"}", 3.0)
                .containsEntry("rota_agents_connected{cluster=\"chat\"}", 2.0);
    }

    @Test
    void aFollowerIsReadyAndKeepsItsCountersButReportsNoClusterGauges() throws IOException, InterruptedException {
        holdAtStart();
        shop.journal().lose("c2");
        shop.journal().receive(new Entry.CoordinatorDeclared("", "c2", "c2.example.org:7443"));
        Map<String, Double> before = samples();
        shop.journal().receive(new Entry.CoordinatorDeclared("", "c3", "c3.example.org:7443"));

        assertThat(samples())
                .isEqualTo(before)
                .containsEntry("rota_leader", 0.0)
                .containsEntry("rota_has_leader", 1.0)
                .containsEntry(FAILED_STARTS, 1.0);
        assertThat(scrape()).doesNotContain("rota_agents", "rota_nodes", "rota_rollouts", "rota_hold");
        assertThat(request("GET", "/readyz").statusCode()).isEqualTo(200);
    }

    @Test
    void aMemberWithoutALeaderIsHealthyButNotReady() throws IOException, InterruptedException {
        shop.journal().lose("");

        assertThat(request("GET", "/healthz").statusCode()).isEqualTo(200);
        assertThat(request("GET", "/readyz").statusCode()).isEqualTo(503);
        assertThat(samples()).containsEntry("rota_has_leader", 0.0);
    }

    @Test
    void aFailedCommitHasNoLatency() throws IOException, InterruptedException {
        await().until(() -> coordinator.state().inventory().nodeCount() == 3);
        shop.settle();
        double before = samples().getOrDefault("rota_commit_duration_seconds_count", Double.NaN);
        shop.journal().slow();
        var committed = declare("c2");
        var dropped = declare("c3");
        await().until(() -> shop.journal().undecided() == 2);
        shop.journal().commitOldest();
        shop.journal().dropOldest(JournalException.unknownOutcome("no majority", null));
        await().until(() -> committed.isDone() && dropped.isDone());

        assertThat(samples())
                .containsEntry("rota_commit_duration_seconds_count", before + 1)
                .containsEntry("rota_commit_failures_total", 1.0);
    }

    @Test
    void theSeriesOfARemovedClusterEnd() throws IOException, InterruptedException {
        awaitState(apply(), "succeeded");
        assertThat(scrape()).contains("rota_step_duration_seconds_count{cluster=\"chat\"");
        Settings old = coordinator.config().settings();
        Inventory other =
                new Inventory(List.of(new Inventory.Cluster("mail", "shop", List.of(new Inventory.Node("m1", "")))));

        coordinator
                .configurationChanges()
                .apply(new Settings(other, old.recipes(), old.outside()))
                .join();

        assertThat(scrape()).doesNotContain("chat").contains("rota_probe_failures_total{cluster=\"mail\"} 0");
    }

    @Test
    void onlyCertificatesInUseCount() throws IOException, InterruptedException {
        Principal revoked = new Principal(Principal.Kind.AGENT, "n3");
        Access access = Access.NONE
                .with(certificate(Principal.Kind.AGENT, "n1", 50))
                .with(certificate(Principal.Kind.AGENT, "n2", 40))
                .with(certificate(Principal.Kind.AGENT, "n3", 2))
                .with(new Revocation(revoked, "ada", "stolen", Shop.NOON))
                .with(certificate(Principal.Kind.AGENT, "removed", 1))
                .with(certificate(Principal.Kind.OPERATOR, "ada", 60))
                .with(certificate(Principal.Kind.OPERATOR, "departed", -1));
        coordinator
                .proposer()
                .submit(() -> coordinator
                        .proposer()
                        .propose(new Entry.RegistryChanged(
                                "",
                                "",
                                coordinator.stateReader().get().registry().withAccess(access))))
                .join();

        String expiry = "rota_certificate_expiry_timestamp_seconds{kind=\"%s\"}";
        assertThat(samples())
                .containsEntry(expiry.formatted("agent"), (double) inDays(40).getEpochSecond())
                .containsEntry(expiry.formatted("operator"), (double) inDays(60).getEpochSecond())
                .containsEntry(expiry.formatted("ca"), (double) CA_EXPIRY.getEpochSecond());
    }

    @Test
    void aScrapeDoesNotNeedTheEventLoopOrTheJournal() throws IOException, InterruptedException {
        holdAtStart();
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        var blocker = coordinator.proposer().submit(() -> entered.complete(true) && release.join());
        entered.join();
        shop.journal().slow();
        try {
            assertThat(samples()).containsKey(HOLD_AGE);
            assertThat(shop.journal().undecided()).isZero();
            assertThat(blocker).isNotDone();
        } finally {
            release.complete(true);
        }
    }

    @Test
    void onlyGetAndHeadOfThreePathsAreFound() throws IOException, InterruptedException {
        for (String path : List.of("/metrics", "/healthz", "/readyz")) {
            assertThat(request("GET", path + "?x=1").statusCode()).isEqualTo(200);
            assertThat(request("HEAD", path).statusCode()).isEqualTo(200);
            for (String method : List.of("POST", "PUT", "DELETE", "OPTIONS")) {
                assertThat(request(method, path).statusCode()).isEqualTo(404);
            }
        }
        for (String path : List.of("/", "/metrics/", "/Metrics")) {
            assertThat(request("GET", path))
                    .extracting(HttpResponse::statusCode, HttpResponse::body)
                    .containsExactly(404, "Not Found\n");
        }
    }

    @Test
    void aPortInUseIsNamed() {
        assertThatThrownBy(() -> listen(listener.port()))
                .hasMessageStartingWith("metrics: cannot listen on 127.0.0.1:" + listener.port());
    }

    @Test
    void theReferenceListsExactlyWhatIsExported() throws IOException, InterruptedException {
        holdWithMixedVersionsForTwoDays();
        releasesChecked("");
        copiesListed();
        String text = scrape();
        List<String> exported = text.lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.split(" ", 4))
                .map(words -> row(words[2], words[3], labels(text, words[2])))
                .toList();
        List<String> documented = Files.readAllLines(DEPLOY.resolve("doc/reference/metrics.md")).stream()
                .filter(line -> line.startsWith("| `rota_"))
                .map(line -> line.replace("`", "").split("\\|", 5))
                .map(cells -> row(cells[1].strip(), cells[2].strip(), matches("(\\w+)", cells[3])))
                .toList();

        assertThat(documented).containsExactlyInAnyOrderElementsOf(exported);
        for (Path released : Recordings.named("metrics.txt")) {
            assertThat(Files.readAllLines(released))
                    .as("released metrics")
                    .isNotEmpty()
                    .map(line -> line.split(" ", -1))
                    .map(words -> row(words[0], words[1], Stream.of(words).skip(2)))
                    .isSubsetOf(exported);
        }
    }

    @Test
    void theRulesAndTheDashboardNameOnlyExportedMetrics() throws IOException, InterruptedException {
        holdWithMixedVersionsForTwoDays();
        Set<String> exported = matches("(?m)^(rota_\\w+)", scrape()).collect(toSet());

        for (String file : List.of("rota.rules.yml", "rota.rules.test.yml", "rota.dashboard.json")) {
            assertThat(matches(
                            "(rota_\\w+)",
                            Files.readString(DEPLOY.resolve("monitoring").resolve(file))))
                    .as(file)
                    .isNotEmpty()
                    .isSubsetOf(exported);
        }
    }

    @Test
    void everyAlertIsDocumentedAndFiresInATest() throws IOException {
        List<String> alerts = matches("alert: (\\w+)", Files.readString(DEPLOY.resolve("monitoring/rota.rules.yml")))
                .toList();

        assertThat(matches("\\| `(Rota\\w+)`", Files.readString(DEPLOY.resolve("doc/how-to/monitor.md"))))
                .isNotEmpty()
                .containsExactlyElementsOf(alerts);
        assertThat(matches("alertname: (\\w+)\n", Files.readString(DEPLOY.resolve("monitoring/rota.rules.test.yml"))))
                .containsAll(alerts);
    }

    private static String row(String name, String type, Stream<String> labels) {
        return name + " " + type + " " + labels.distinct().sorted().collect(joining(","));
    }

    private static Stream<String> labels(String text, String family) {
        return matches("(?m)^" + family + "(?:_count)?\\{(.*)}", text).flatMap(labels -> matches("(\\w+)=", labels));
    }

    private static Stream<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
    }

    private static KnownCertificate certificate(Principal.Kind kind, String name, int days) {
        return new KnownCertificate(new Principal(kind, name), "", inDays(-30), inDays(days), true);
    }

    private static Instant inDays(int days) {
        return Shop.NOON.plus(Duration.ofDays(days));
    }

    private CompletableFuture<String> declare(String name) {
        return coordinator
                .proposer()
                .submit(() -> coordinator.proposer().propose(new Entry.CoordinatorDeclared("", name, name + ":7443")));
    }

    private void holdWithMixedVersionsForTwoDays() {
        coordinator.onCommit(() -> {
            if (coordinator.state().active("chat").flatMap(r -> r.mixedSince()).isPresent()) {
                shop.stepsEnd("stop", StepOutcome.STEP_OUTCOME_FAILED);
            }
        });
        awaitState(apply(), "held");
        shop.at(inDays(2));
    }

    private String holdAtStart() {
        shop.stepsEnd("start", StepOutcome.STEP_OUTCOME_FAILED);
        String rollout = apply();
        awaitState(rollout, "held");
        return rollout;
    }

    private String apply() {
        Plan plan = shop.operations()
                .plan("plan", PlanRequests.of("chat", "2.0").request(), "ada")
                .join();
        return coordinator.rollouts().apply("apply", plan.id(), "ada").join().id();
    }

    private void control(String rollout, Event.Control control) {
        coordinator.rollouts().control("control", rollout, control, "ada").join();
    }

    private void awaitState(String rollout, String state) {
        await().atMost(Installation.PATIENCE)
                .until(
                        () -> coordinator
                                .state()
                                .rollout(rollout)
                                .orElseThrow()
                                .status()
                                .label(),
                        state::equals);
        shop.settle();
    }

    private HttpListener listen(int port) throws IOException {
        return MetricsWiring.listen(
                new CoordinatorConfig.Listen("127.0.0.1", port).address(), () -> Map.of("ca", CA_EXPIRY), coordinator);
    }

    private Map<String, Double> samples() throws IOException, InterruptedException {
        Map<String, Double> samples = new TreeMap<>();
        scrape().lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> samples.put(
                        line.substring(0, line.lastIndexOf(' ')),
                        Double.valueOf(line.substring(line.lastIndexOf(' ')))));
        return samples;
    }

    private String scrape() throws IOException, InterruptedException {
        HttpResponse<String> response = request("GET", "/metrics");
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }

    private HttpResponse<String> request(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + listener.port() + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(Installation.PATIENCE)
                .build();
        return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private void copiesListed() {
        coordinator
                .config()
                .use(coordinator
                        .config()
                        .settings()
                        .with(new CopyPolicy.Table(
                                new CopyPolicy("/srv/restic", false, 7, Duration.ofDays(7)), Map.of())));
        coordinator.copies().list("chat", List.of("n1")).join();
    }
}
