package dev.rota.bench;

import com.google.protobuf.Timestamp;
import dev.rota.bench.fleet.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Upgrades a small and a large cluster, each on a new coordinator process, and compares time and memory per node. */
final class Scale implements Benchmark {
    private static final int SMALL = Integer.getInteger("bench.scale.small", 100);
    private static final int LARGE = Integer.getInteger("bench.scale.large", 1_000);
    private static final Duration ROLLOUT_TIMEOUT = Duration.ofSeconds(Integer.getInteger("bench.scale.timeout", 600));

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
                LargeCluster.PERCENT_UNAVAILABLE, Runtime.getRuntime().availableProcessors());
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
        try (LargeCluster cluster = new LargeCluster(parent, size, Map.of())) {
            cluster.operator().addRelease(LargeCluster.PRODUCT, "1.1");
            return upgrade(cluster.operator(), cluster.coordinator().pid(), cluster.nodes(), size);
        }
    }

    private static Result upgrade(Operator operator, long pid, SimulatedCluster cluster, int size)
            throws IOException, InterruptedException {
        double cpuBefore = ProcFile.cpuSeconds(pid);
        long observedBefore = cluster.observations();
        Instant start = Instant.now();
        Timestamp end =
                operator.upgrade(LargeCluster.upgradeTo("1.1"), ROLLOUT_TIMEOUT).getEndedAt();
        Duration took = Duration.between(start, Instant.ofEpochSecond(end.getSeconds(), end.getNanos()));
        if (cluster.upgraded() != size) {
            throw new IOException(
                    "the rollout succeeded, but " + cluster.upgraded() + " of " + size + " nodes are upgraded");
        }
        if (cluster.mostOut() * 100 > size * LargeCluster.PERCENT_UNAVAILABLE) {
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
