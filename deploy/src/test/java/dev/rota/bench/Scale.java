package dev.rota.bench;

import com.google.protobuf.Timestamp;
import dev.rota.bench.fleet.Fleet;
import dev.rota.bench.fleet.Identities;
import dev.rota.bench.fleet.SimulatedCluster;
import dev.rota.contract.Digest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Upgrades a small and a large cluster, each on a new coordinator process, and compares time and memory per node. */
final class Scale implements Benchmark {
    private static final int SMALL = Integer.getInteger("bench.scale.small", 100);
    private static final int LARGE = Integer.getInteger("bench.scale.large", 1_000);
    private static final Duration ROLLOUT_TIMEOUT = Duration.ofSeconds(Integer.getInteger("bench.scale.timeout", 600));
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);
    private static final int PERCENT_UNAVAILABLE = 10;
    private static final String CLUSTER = "large";
    private static final String PRODUCT = "sample";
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

    private record Result(int nodes, double seconds, double cpuSeconds, long peakMb, int mostOut, long observations) {
        double msPerNode() {
            return 1000 * seconds / nodes;
        }

        double mbPerNode() {
            return (double) peakMb / nodes;
        }
    }

    @Override
    public String name() {
        return "scale";
    }

    @Override
    public void run(Ground ground) throws ExecutionException, IOException, InterruptedException, TimeoutException {
        say(
                "the first upgrade of one cluster at --max-unavailable %d%%, %d processors for coordinator and agents",
                PERCENT_UNAVAILABLE, Runtime.getRuntime().availableProcessors());
        say("  time: from the plan request to the end of the rollout; memory: the coordinator's peak RSS (VmHWM)");
        say("   nodes    time   per node     memory   per node  coordinator CPU  most out  observations per node");
        Result small = print(measure(ground, SMALL));
        Result large = print(measure(ground, LARGE));
        say(
                "  per node at %,d against %,d: time %.2f times, memory %.2f times (aim: at most 2)",
                LARGE, SMALL, large.msPerNode() / small.msPerNode(), large.mbPerNode() / small.mbPerNode());
    }

    private static Result measure(Ground parent, int size)
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        Path directory = Files.createDirectories(parent.directory().resolve("nodes-" + size));
        Path recipes = Files.createDirectories(directory.resolve("recipes"));
        Files.writeString(recipes.resolve(PRODUCT + ".yaml"), RECIPE);
        List<String> nodes = IntStream.rangeClosed(1, size)
                .mapToObj(i -> String.format(Locale.ROOT, "node-%04d", i))
                .toList();
        List<Map<String, String>> inventory =
                nodes.stream().map(n -> Map.of("name", n)).toList();
        Coordinators coordinator = new Coordinators(
                new Ground(parent.repository(), directory, parent.processes()),
                1,
                Map.of(
                        "recipes",
                        recipes.toString(),
                        "clusters",
                        Map.of(CLUSTER, Map.of("recipe", PRODUCT, "nodes", inventory))));
        String address = coordinator.start();
        SimulatedCluster cluster =
                new SimulatedCluster(nodes, Digest.sha256(RECIPE.getBytes(StandardCharsets.UTF_8)), "1.0");
        Identities identities = Identities.issue(coordinator.authority(), coordinator.ca(), nodes);
        try (Fleet fleet = new Fleet(address, identities, 1, cluster::node);
                Operator operator = coordinator.operator(address)) {
            fleet.start();
            if (fleet.awaitConnected(CONNECT_TIMEOUT) < size) {
                throw new IOException("not all agents are connected, see " + parent.directory() + "/log");
            }
            operator.addRelease(PRODUCT, "1.1");
            return upgrade(operator, coordinator.pid(), cluster, size);
        } finally {
            coordinator.stop();
        }
    }

    private static Result upgrade(Operator operator, long pid, SimulatedCluster cluster, int size)
            throws IOException, InterruptedException {
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder()
                .setCluster(CLUSTER)
                .setTo("1.1")
                .setMaxUnavailablePercent(PERCENT_UNAVAILABLE);
        double cpuBefore = ProcFile.cpuSeconds(pid);
        long observedBefore = cluster.observations();
        Instant start = Instant.now();
        Timestamp end = operator.upgrade(request, ROLLOUT_TIMEOUT).getEndedAt();
        Duration took = Duration.between(start, Instant.ofEpochSecond(end.getSeconds(), end.getNanos()));
        if (cluster.upgraded() != size) {
            throw new IOException(
                    "the rollout succeeded, but " + cluster.upgraded() + " of " + size + " nodes are upgraded");
        }
        if (cluster.mostOut() * 100 > size * PERCENT_UNAVAILABLE) {
            throw new IOException(cluster.mostOut() + " of " + size + " nodes were out of service at once");
        }
        return new Result(
                size,
                took.toNanos() / 1e9,
                ProcFile.cpuSeconds(pid) - cpuBefore,
                ProcFile.kilobytes(Path.of("/proc/" + pid + "/status"), "VmHWM") >> 10,
                cluster.mostOut(),
                cluster.observations() - observedBefore);
    }

    private static Result print(Result r) {
        say(
                "  %,6d %5.1f s %7.1f ms %7d MB %7.2f MB %14.1f s %9d %22.1f",
                r.nodes(),
                r.seconds(),
                r.msPerNode(),
                r.peakMb(),
                r.mbPerNode(),
                r.cpuSeconds(),
                r.mostOut(),
                (double) r.observations() / r.nodes());
        return r;
    }

    private static void say(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
