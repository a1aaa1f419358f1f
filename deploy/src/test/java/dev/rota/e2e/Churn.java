package dev.rota.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Ordinary use that a census must not take for a loss: it creates a few things through an HTTP API, deletes them, and begins again. */
final class Churn implements AutoCloseable {
    private static final int BATCH = 4;
    private static final long PAUSE_MS = 400;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger cycles = new AtomicInteger();
    private final Scene<?> scene;
    private final List<String> apis;
    private final Map<String, String> headers;
    private volatile String lastFailure = "";
    private int step;

    /** Requests about the things with one number. */
    interface Step {
        void run(int number) throws IOException, InterruptedException;
    }

    /** A request goes to the first of the {@code apis} that accepts it. */
    Churn(Scene<?> scene, List<String> apis, Map<String, String> headers) {
        this.scene = scene;
        this.apis = apis;
        this.headers = headers;
    }

    /** A step that fails, as in a full stop, is repeated, so both must tolerate that. */
    @SuppressWarnings("FutureReturnValueIgnored") // assertUnheld notices if it ends
    void start(Step create, Step delete) {
        thread.scheduleWithFixedDelay(() -> advance(create, delete), 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    private synchronized void advance(Step create, Step delete) {
        try {
            (step < BATCH ? create : delete).run(cycles.get() * BATCH + step % BATCH);
            step = (step + 1) % (2 * BATCH);
            if (step == 0) {
                cycles.incrementAndGet();
            }
        } catch (IOException e) {
            lastFailure = String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends a request. A repeated one may find that its object exists already, or no longer. */
    void send(String method, String path, String json) throws IOException, InterruptedException {
        String refusal = "";
        for (String api : apis) {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(api + path))
                    .timeout(Duration.ofSeconds(20))
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(json, UTF_8));
            headers.forEach(request::header);
            try {
                HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
                refusal = answer.statusCode() + " " + answer.body();
                if (answer.statusCode() < 300 || refusal.matches("(?si).*(already|not.found|n.t exist).*")) {
                    return;
                }
            } catch (IOException e) {
                refusal = e.toString();
            }
        }
        throw new IOException(path + ": " + refusal);
    }

    /** Runs a rollout beside the churn. It must compare these kinds on every node, and be held for nothing but manual steps. */
    void assertUnheld(String plan, String mode, String... kinds) throws IOException, InterruptedException {
        int before = cycles.get();
        scene.expect(Scene.DONE, scene.confirming(scene.rota("apply", plan, "--wait")));

        JsonObject rollout = scene.rollout();
        System.out.println(mode + ", " + (cycles.get() - before) + " cycles: " + Json.text(rollout, "census"));
        assertThat(Json.text(rollout, "mode")).isEqualTo(mode);
        assertThat(Json.text(rollout, "census"))
                .startsWith("compared")
                .contains(scene.product().nodes())
                .contains(kinds);
        await("the churn goes on")
                .atMost(Scene.LONG)
                .untilAsserted(() -> assertThat(cycles).as("%s", lastFailure).hasValueGreaterThan(before + 1));
    }

    /** Finalizes the last rollout while the churn rests. */
    synchronized void finalizeAtRest() throws IOException, InterruptedException {
        scene.expect(Scene.DONE, scene.rota("rollouts", "finalize", scene.cluster(), "--yes"));
    }

    /** Restarts {@code n1}, which must be held for this item alone, and accepts the difference. */
    void assertRestartLoses(String item) throws IOException, InterruptedException {
        Outcome held = scene.apply(scene.planned("restart", scene.cluster(), "--nodes", "n1"), Scene.HELD);

        assertThat(Json.text(scene.hold(), "code")).isEqualTo("CENSUS_DIFFERS");
        assertThat(held.output()).containsIgnoringWhitespaces("'" + item + "' is gone on n1");

        scene.rota("rollouts", "skip", scene.cluster()).orThrow("skip");
        scene.expect(Scene.DONE, scene.rota("rollouts", "watch", scene.cluster()));
        assertThat(Json.list(scene.rollout(), "acceptedDifferences"))
                .isNotEmpty()
                .allMatch(difference -> difference.toString().contains(item));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
