package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.Points;
import dev.rota.demo.SampleProduct;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A running sample cluster of version 1.0, whose coordinator knows all releases. */
final class SampleScene extends Scene<SampleProduct> {
    private static final List<String> OPERATIONS = List.of("start", "stop", "backup", "leave", "join");

    SampleScene(Path directory, Optional<Path> recipes) throws IOException, InterruptedException {
        this(directory, recipes, 3, Map.of(), product -> {});
    }

    /** {@code watched} has the coordinator probe the service and ask a blocker. */
    SampleScene(Path directory, Optional<Path> recipes, boolean watched) throws IOException, InterruptedException {
        this(directory, recipes, 3, Map.of(), watched ? SampleProduct::watch : product -> {});
    }

    /** {@code setUp} runs before anything starts. */
    SampleScene(Path directory, Consumer<SampleProduct> setUp) throws IOException, InterruptedException {
        this(directory, Optional.empty(), 3, Map.of(), setUp);
    }

    SampleScene(Path directory, Optional<Path> recipes, int nodes, Map<String, String> zones)
            throws IOException, InterruptedException {
        this(directory, recipes, nodes, zones, product -> {});
    }

    private SampleScene(
            Path directory, Optional<Path> recipes, int nodes, Map<String, String> zones, Consumer<SampleProduct> setUp)
            throws IOException, InterruptedException {
        super(directory, SampleProduct::new, nodes, recipes, 1);
        rota().zones(zones);
        setUp.accept(product());
        startWithReleases();
    }

    /** A recipe that can be stopped anywhere. Its start deadline is short, but enough for a JVM on a busy machine. */
    static Points points(Path directory) throws IOException {
        return points(directory, UnaryOperator.identity());
    }

    /** The same with a change of the recipe. */
    static Points points(Path directory, UnaryOperator<String> change) throws IOException {
        return new Points(
                repository(), directory, recipe -> change.apply(recipe.replace("within: 20s", "within: 12s")));
    }

    /** The nodes whose module files may be newer than the loaded modules. */
    List<String> stale() throws IOException, InterruptedException {
        return rota().nodes().stream()
                .filter(node -> !Json.list(node, "staleModules").isEmpty())
                .map(node -> Json.text(node, "name"))
                .toList();
    }

    void awaitStale(String node) {
        await("stale modules of " + node)
                .atMost(LONG)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> stale().contains(node));
    }

    List<String> nodesNotIn(String nodeState) throws IOException, InterruptedException {
        return Json.objects(rollout(), "nodes").stream()
                .filter(node -> !Json.text(node, "state").equals(nodeState))
                .map(node -> Json.text(node, "node"))
                .toList();
    }

    /** How often each node has performed each operation. */
    Map<String, Integer> counted() throws IOException {
        Map<String, Integer> counted = new LinkedHashMap<>();
        for (String node : product().nodes()) {
            for (String operation : OPERATIONS) {
                counted.put(node + " " + operation, product().counted(node, operation));
            }
        }
        return counted;
    }

    /** The counts after one soft upgrade. It adds no stop, because a node that leaves ends by itself. */
    Map<String, Integer> oncePerNode(Map<String, Integer> before) {
        Map<String, Integer> after = new LinkedHashMap<>();
        before.forEach((what, count) -> after.put(what, what.endsWith(" stop") ? count : count + 1));
        return after;
    }

    /** Like {@link #assertRuns}, but tolerates what an injected fault makes the nodes say. */
    void assertRunsBut(String version, String fault) throws InterruptedException {
        assertThat(product().verify(version)).allMatch(wrong -> wrong.contains(fault));
    }
}
