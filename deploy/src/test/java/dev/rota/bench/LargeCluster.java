package dev.rota.bench;

import dev.rota.bench.fleet.Fleet;
import dev.rota.bench.fleet.Identities;
import dev.rota.bench.fleet.SimulatedCluster;
import dev.rota.contract.text.Digest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** One cluster of simulated nodes at version 1.0, whose agents are connected to a new coordinator process. */
final class LargeCluster implements AutoCloseable {
    static final String NAME = "large";
    static final String PRODUCT = "sample";
    static final int PERCENT_UNAVAILABLE = 10;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);
    private static final String RECIPE = """
            format: 1
            recipe: sample
            version:
              detect: {run: ["/bin/true"], capture: '(?<version>[0-9.]+)'}
            path: {rule: direct}
            members: {run: ["/bin/true"], each: '(?<member>[a-z0-9-]+)'}
            quorum: majority
            voters: {run: ["/bin/true"], each: '(?<member>[a-z0-9-]+)'}
            health:
              - {run: ["/bin/true"]}
            installed: /nowhere
            gate: {wait: 0s, stable: 0s}
            phases:
              stage: {do: [{run: ["/bin/true"]}]}
              check: {do: [{run: ["/bin/true"]}]}
              drain: {do: [{run: ["/bin/true"]}]}
              stop: {do: [{run: ["/bin/true"]}]}
              install: {do: [{run: ["/bin/true"]}]}
              start: {do: [{run: ["/bin/true"]}]}
              verify: {do: [{run: ["/bin/true"]}]}
              undrain: {do: [{run: ["/bin/true"]}]}
            """;

    private final Coordinators coordinator;
    private final String address;
    private final SimulatedCluster nodes;
    private final Fleet fleet;
    private final Operator operator;

    /** {@code more} is added to the coordinator's configuration. */
    LargeCluster(Ground parent, int size, Map<String, Object> more) throws IOException, InterruptedException {
        this(parent, size, 0, more);
    }

    /** The same beside {@code singles} clusters of one node. */
    LargeCluster(Ground parent, int size, int singles, Map<String, Object> more)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectories(parent.directory().resolve("nodes-" + size));
        Path recipes = Files.createDirectories(directory.resolve("recipes"));
        Files.writeString(recipes.resolve(PRODUCT + ".yaml"), RECIPE);
        List<String> names = IntStream.rangeClosed(1, size)
                .mapToObj(i -> String.format(Locale.ROOT, "node-%04d", i))
                .toList();
        String digest = Digest.sha256(RECIPE.getBytes(StandardCharsets.UTF_8));
        nodes = new SimulatedCluster(names, digest, "1.0");
        Map<String, Object> clusters = new HashMap<>(Map.of(NAME, inventory(names)));
        Map<String, SimulatedCluster> byNode = new TreeMap<>();
        names.forEach(name -> byNode.put(name, nodes));
        for (int i = 1; i <= singles; i++) {
            String node = "server-" + i;
            clusters.put("single-" + i, inventory(List.of(node)));
            byNode.put(node, new SimulatedCluster(List.of(node), digest, "1.0"));
        }
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("recipes", recipes.toString());
        settings.put("clusters", clusters);
        coordinator = new Coordinators(new Ground(parent.repository(), directory, parent.processes()), 1, settings);
        address = coordinator.start();
        fleet = new Fleet(
                address,
                Identities.issue(coordinator.authority(), coordinator.ca(), List.copyOf(byNode.keySet())),
                1,
                name -> byNode.getOrDefault(name, nodes).node(name));
        operator = coordinator.operator(address);
        fleet.start();
        if (fleet.awaitConnected(CONNECT_TIMEOUT) < byNode.size()) {
            close();
            throw new IOException("not all agents are connected, see " + parent.directory() + "/log");
        }
    }

    private static Map<String, Object> inventory(List<String> names) {
        return Map.of(
                "recipe",
                PRODUCT,
                "nodes",
                names.stream().map(n -> Map.of("name", n)).toList());
    }

    /** The request for an upgrade of the cluster. */
    static CreatePlanRequest.Builder upgradeTo(String version) {
        return CreatePlanRequest.newBuilder()
                .setCluster(NAME)
                .setTo(version)
                .setMaxUnavailablePercent(PERCENT_UNAVAILABLE);
    }

    Coordinators coordinator() {
        return coordinator;
    }

    String address() {
        return address;
    }

    SimulatedCluster nodes() {
        return nodes;
    }

    Operator operator() {
        return operator;
    }

    @Override
    public void close() {
        operator.close();
        fleet.close();
        try {
            coordinator.stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
