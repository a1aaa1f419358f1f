package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Points;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Six nodes and a window that four fit into: the others have their turns in the next opening, although the coordinator is killed at the
 * close and at the opening, and a freeze comes between them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("engine")
class WindowIT {
    private static final String WINDOW = "night";
    private static final String LAST = "undrain";
    private static final Set<String> AT_ANY_TIME = Set.of("stage", "check", "cleanup");
    private static final Duration SHORTEST = Duration.ofMinutes(1);
    /** By what plans say more than a turn and its way back need. */
    private static final Duration SPARE = Duration.ofSeconds(10);
    /** From when the window is added to its first opening. */
    private static final Duration AHEAD = Duration.ofSeconds(5);

    private static final Duration WITHIN = Duration.ofMinutes(15);

    private final Points points;
    private final SampleScene scene;
    private Opening first = new Opening(Instant.MIN, Instant.MIN);
    private Opening second = first;
    private Map<String, Integer> before = Map.of();

    WindowIT(@TempDir Path directory) throws IOException, InterruptedException, Unavailable {
        this.points = SampleScene.points(directory, recipe -> recipe.replaceAll("within: \\d\\ds", "within: 10m"));
        this.scene = new SampleScene(directory, Optional.of(points.recipes()), 6, Map.of());
    }

    private record Opening(Instant from, Instant to) {
        boolean covers(Instant t) {
            return !t.isBefore(from) && t.isBefore(to);
        }
    }

    /** What a node's turn consisted of, from its backup on. */
    private record Turn(String node, List<Instant> starts, Instant end) {
        Instant start() {
            return starts.get(0);
        }
    }

    @AfterAll
    void close() {
        scene.close();
    }

    /**
     * How fast this machine is only an upgrade tells. The fourth turn may begin as late as six were over then, and lasts until there is no
     * room for a fifth.
     */
    @Test
    @Order(1)
    void fourNodesHaveTheirTurnsAndTheRolloutWaits() throws IOException, InterruptedException {
        scene.apply(scene.plan("1.1"), Scene.DONE);
        List<Turn> earlier = turns();
        Duration six = Duration.between(earlier.get(0).start(), earlier.get(5).end());
        before = scene.counted();
        addWindow(Instant.now().plus(Duration.ofDays(1)), Duration.ofDays(1));
        String plan = scene.plan("1.2", "--in-window", WINDOW);
        scene.begin(plan);
        awaitWhy("OUTSIDE_WINDOW");

        points.set(LAST, "n4", Points.BEGIN);
        Duration needs = needs();
        Duration length = Stream.of(SHORTEST, needs.plus(six))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        first = opening(Instant.now().plus(AHEAD), length);
        second = opening(first.to().plus(six), length);
        addWindow(first.from(), length, "--replace", "--date", local(second.from()));
        awaitLast("n4");
        awaitClock(first.to().minus(needs.multipliedBy(3).dividedBy(4)));
        points.release(LAST, "n4", Points.BEGIN);

        assertThat(awaitWhy("TOO_SHORT"))
                .contains("upgrade n5", first.to().toString(), second.from().toString());
        assertFourAreDone();
    }

    @Test
    @Order(2)
    void theCoordinatorIsKilledAtTheCloseAndAtTheNextOpening() throws IOException, InterruptedException {
        killAt(first.to());
        assertThat(awaitWhy("OUTSIDE_WINDOW"))
                .contains("window " + WINDOW + " is closed", second.from().toString());
        assertFourAreDone();

        points.set(LAST, "n5", Points.BEGIN);
        killAt(second.from());
        awaitLast("n5");
    }

    @Test
    @Order(3)
    void aFreezeLetsTheNodeFinishAndTheLastOneWaits() throws IOException, InterruptedException {
        scene.rota()
                .rota("freezes", "add", "--name", "incident", "--for", "1h", "--reason", "incident 4711")
                .orThrow("rota freezes add");
        points.release(LAST, "n5", Points.BEGIN);
        assertThat(awaitWhy("FROZEN")).contains("incident 4711", "rota freezes remove incident");
        assertThat(turns()).extracting(Turn::node).containsExactly("n1", "n2", "n3", "n4", "n5");

        Instant thawed = Instant.now();
        scene.rota().rota("freezes", "remove", "incident").orThrow("rota freezes remove");
        Outcome watched = scene.rota().rota("rollouts", "watch", scene.cluster());
        assertThat(watched.exit()).as("%s\n%s", watched.output(), scene.why()).isEqualTo(Scene.DONE);

        scene.assertRuns("1.2");
        assertThat(scene.counted()).isEqualTo(scene.oncePerNode(before));
        List<Turn> turns = turns();
        assertThat(turns).hasSize(6);
        assertThat(turns.get(5).start()).isAfter(thawed);
        assertThat(turns.subList(0, 4)).flatExtracting(Turn::starts).allMatch(first::covers);
        assertThat(turns.subList(4, 6)).flatExtracting(Turn::starts).allMatch(second::covers);
    }

    /** What a turn and its way back need before the close. The last one, which cleans up, needs a little more than the others. */
    private Duration needs() throws IOException, InterruptedException {
        JsonObject binding = Json.object(scene.rota().rollout(), "binding");
        return Duration.ofMillis(Json.number(binding, "needsMs")).minus(SPARE);
    }

    private void assertFourAreDone() throws IOException, InterruptedException {
        assertThat(turns()).extracting(Turn::node).containsExactly("n1", "n2", "n3", "n4");
        assertThat(scene.product()
                        .verify(Map.of("n1", "1.2", "n2", "1.2", "n3", "1.2", "n4", "1.2", "n5", "1.1", "n6", "1.1")))
                .isEmpty();
    }

    /** The coordinator is away when that instant passes. */
    private void killAt(Instant t) throws IOException, InterruptedException {
        awaitClock(t.minusSeconds(1));
        scene.rota().killCoordinator();
        awaitClock(t);
        scene.rota().startCoordinator();
    }

    private static void awaitClock(Instant t) {
        await("it is " + t)
                .atMost(WITHIN)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> !Instant.now().isBefore(t));
    }

    private void awaitLast(String node) {
        await("the last step of " + node)
                .atMost(WITHIN)
                .until(() -> points.reached(LAST, node, Points.BEGIN).isPresent());
    }

    /** Waits until that is what the rollout waits for; returns the whole answer. */
    private String awaitWhy(String code) {
        return await("it waits: " + code)
                .atMost(WITHIN)
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> scene.rota()
                                .rota("why", scene.cluster(), "--output", "json")
                                .output(),
                        why -> why.contains('"' + code + '"'));
    }

    private void addWindow(Instant from, Duration length, String... more) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("windows", "add", WINDOW, "--zone", "UTC", "--start"));
        words.addAll(List.of(local(from), "--duration", length.toSeconds() + "s"));
        words.addAll(List.of(more));
        scene.rota().rota(words.toArray(String[]::new)).orThrow("rota windows add");
    }

    /** The turns that have begun, the first one first. */
    private List<Turn> turns() throws IOException, InterruptedException {
        List<Turn> turns = new ArrayList<>();
        for (JsonElement n : Json.list(scene.rota().rollout(), "nodes")) {
            JsonObject node = n.getAsJsonObject();
            List<JsonObject> steps = Json.list(node, "steps").asList().stream()
                    .map(JsonElement::getAsJsonObject)
                    .filter(step -> !AT_ANY_TIME.contains(Json.text(step, "phase")))
                    .toList();
            if (!steps.isEmpty()) {
                turns.add(new Turn(
                        Json.text(node, "node"),
                        steps.stream().map(step -> time(step, "startedAt")).toList(),
                        time(steps.get(steps.size() - 1), "finishedAt")));
            }
        }
        turns.sort(Comparator.comparing(Turn::start));
        return turns;
    }

    private static Instant time(JsonObject step, String field) {
        return Instant.parse(Json.text(step, field));
    }

    /** In whole seconds. */
    private static Opening opening(Instant from, Duration length) {
        Instant start = from.truncatedTo(ChronoUnit.SECONDS);
        return new Opening(start, start.plusSeconds(length.toSeconds()));
    }

    private static String local(Instant t) {
        return LocalDateTime.ofInstant(t, ZoneOffset.UTC)
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }
}
