package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The example at the top of the guide to scripts, on a running cluster. The script and the coordinators' commands are the guide's. The
 * nodes' commands record whether the alerts are silenced, and a test can block them or make them fail.
 */
final class WeeklyWindow implements AutoCloseable {
    private static final String PAGE = "scripts.md";
    private static final Duration WITHIN = Duration.ofMinutes(15);
    private static final String NODE_COMMAND = """
        cd "$(dirname "$0")"
        echo "$1 $ROTA_NODE, silences: $(./amtool silence query --quiet | wc -l)" | tee -a ran
        while [ -e "block-$1-$ROTA_NODE" ]; do sleep 0.1; done
        [ ! -e "fail-$1-$ROTA_NODE" ]
        """;

    private final Scene<?> scene;
    private final Path directory;
    private final Alertmanager alertmanager;

    /** Starts the scene, with its product's next release in the catalogue. */
    WeeklyWindow(Scene<?> scene) throws IOException, InterruptedException {
        this.scene = scene;
        this.directory = scene.directory().resolve("maintenance");
        this.alertmanager = new Alertmanager(directory, new Ports());
        try {
            start();
        } catch (Unavailable e) {
            close();
            abort(String.valueOf(e.getMessage()));
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void start() throws IOException, InterruptedException, Unavailable {
        Product product = scene.product();
        product.prepare();
        scene.rota().prepare();
        YamlExample ofCoordinators = YamlExample.of(PAGE, "# coordinator.yaml")
                .replace("amtool", alertmanager.amtool())
                .replace("logger -t rota", "echo");
        Path script = Files.writeString(directory.resolve("command.sh"), NODE_COMMAND);
        YamlExample ofAgents = new YamlExample(
                "commands: {vacuum: {run: [sh, %1$s, vacuum]}, compact: {run: [sh, %1$s, compact], timeout: 2m}}"
                        .formatted(script));
        YamlExample noDelays = new YamlExample(
                "clusters: {%s: {defaults: {stable: 0s, gate-every: 200ms}}}".formatted(scene.cluster()));
        List<String> coordinators = scene.rota().coordinators().names();
        for (String name : coordinators.size() == 1 ? List.of("coordinator") : coordinators) {
            ofCoordinators.addTo(configuration(name));
            noDelays.addTo(configuration(name));
        }
        for (String node : product.nodes()) {
            ofAgents.addTo(configuration(node));
        }
        product.startCluster();
        scene.rota().start();
        for (ReleaseFile release : product.releases()) {
            if (List.of(product.installedVersion(), product.defaultTarget()).contains(release.version())) {
                scene.rota().addRelease(release).orThrow("rota releases add");
            }
        }
        scene.rota().importNotes();
    }

    private Path configuration(String program) {
        return scene.rota().data().resolveSibling(program + ".yaml");
    }

    /** Runs {@code rota run} with the guide's script, which must be accepted. */
    String submit(String... options) throws IOException, InterruptedException {
        Path file = Files.writeString(
                directory.resolve("sunday.yaml"),
                YamlExample.of(PAGE, "# script")
                        .replace("cluster: chat", "cluster: " + scene.cluster())
                        .text());
        return scene.rota(Stream.concat(Stream.of("run", file.toString()), Stream.of(options))
                        .toArray(String[]::new))
                .orThrow("rota run");
    }

    /** Adds or replaces the window. */
    void opens(Duration length, Instant first, Instant... later) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                "windows",
                "add",
                "sunday",
                "--replace",
                "--zone",
                "UTC",
                "--start",
                local(first),
                "--duration",
                length.toSeconds() + "s"));
        Stream.of(later).forEach(date -> words.addAll(List.of("--date", local(date))));
        scene.rota(words.toArray(String[]::new)).orThrow("rota windows add");
    }

    /** Opens the window again. Moving it is not enough, because that repeats no run. */
    void nextWeek(Duration length) throws IOException, InterruptedException {
        scene.rota("run", "remove", "sunday").orThrow("rota run remove");
        opens(length, Instant.now().plusSeconds(2));
        submit();
    }

    private static String local(Instant time) {
        return LocalDateTime.ofInstant(time, ZoneOffset.UTC)
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }

    /** Sets a fault such as {@code block-vacuum-n2} or {@code fail-compact-n1}. */
    void set(String fault) throws IOException {
        Files.createFile(directory.resolve(fault));
    }

    void clear(String fault) throws IOException {
        Files.delete(directory.resolve(fault));
    }

    void awaitCommand(String commandAndNode) {
        Path file = directory.resolve("ran");
        await(commandAndNode)
                .atMost(Scene.LONG.multipliedBy(2))
                .failFast(this::assertNotHeld)
                .until(() -> Files.exists(file) && Files.readString(file).contains(commandAndNode));
    }

    /** Asserts which commands the nodes have run since the last call, each under exactly one silence. */
    void assertRan(String... commands) throws IOException {
        Path file = directory.resolve("ran");
        assertThat(Files.readAllLines(file))
                .isEqualTo(Stream.of(commands)
                        .map(command -> command + ", silences: 1")
                        .toList());
        Files.delete(file);
    }

    private void assertNotHeld() throws IOException, InterruptedException {
        scene.rota()
                .poll("run", "show", "sunday")
                .ifPresent(
                        run -> assertThat(Json.text(run, "state")).as("%s", run).isNotIn("held", "stopped", "failed"));
    }

    /** Waits until the run has that state and has lifted its silence, which must be the last of that many. */
    void awaitRun(String id, String state, int silences) throws IOException, InterruptedException {
        await("run " + id)
                .atMost(Scene.LONG)
                .until(() -> scene.rota().poll("run", "show", id).isPresent());
        List<String> ends = List.of(state, "held", "stopped", "failed", "aborted", "succeeded");
        JsonObject run = await(id + " " + state)
                .atMost(WITHIN)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> scene.rota().poll("run", "show", id).orElseGet(JsonObject::new),
                        found -> ends.contains(Json.text(found, "state"))
                                && Json.objects(found, "steps").stream()
                                        .noneMatch(step ->
                                                List.of("pending", "running").contains(Json.text(step, "undo"))));
        assertThat(Json.text(run, "state"))
                .as(scene.rota("run", "show", id).output())
                .isEqualTo(state);
        assertThat(alertmanager.silences()).hasSize(silences).containsOnly("expired");
    }

    String logs(String run) throws IOException, InterruptedException {
        return scene.rota("logs", run).orThrow("rota logs");
    }

    @Override
    public void close() {
        alertmanager.close();
        scene.close();
    }
}
