package dev.rota.e2e;

import dev.rota.demo.LoadFigures;
import dev.rota.demo.Processes;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import dev.rota.demo.standin.CondaEnvironment;
import dev.rota.demo.standin.ReleaseTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Real Redis without persistence, on three loopback addresses: n1 is the primary of n2 and n3. A restart without failover loses everything. */
final class RedisProduct implements Product {
    static final String OLD = "8.6.0";
    static final String NEW = "8.6.2";
    private static final int SLOTS = 16_384;
    private static final Duration WITHIN = Duration.ofMinutes(1);

    /** What moves the primary; each has a recipe in the test resources. */
    enum Failover {
        CLUSTER("cluster"),
        SENTINEL("sentinel");

        private final String directory;

        Failover(String directory) {
            this.directory = directory;
        }
    }

    private final Site site;
    private final Failover failover;
    private final int shards;
    private final int port;
    /** Of the cluster bus, or of Sentinel. */
    private final int controlPort;

    private final List<ReleaseFile> releases = new ArrayList<>();
    private final List<Long> acknowledged = Collections.synchronizedList(new ArrayList<>());
    private CompletableFuture<Long> requests = CompletableFuture.completedFuture(0L);
    private volatile boolean writing;

    RedisProduct(Site site, Failover failover) {
        this(site, failover, 1);
    }

    /** With several shards, each has a primary and one replica, and the primaries come first. */
    RedisProduct(Site site, Failover failover, int shards) {
        this.shards = shards;
        this.site = site;
        this.failover = failover;
        this.port = site.ports().next();
        this.controlPort = site.ports().next();
    }

    @Override
    public String name() {
        return "redis";
    }

    @Override
    public Optional<Path> recipes() {
        return Optional.of(site.repository().resolve("deploy/src/test/resources/redis/" + failover.directory));
    }

    @Override
    public String cluster() {
        return "cache";
    }

    @Override
    public List<String> nodes() {
        return IntStream.rangeClosed(1, Math.max(3, 2 * shards))
                .mapToObj(n -> "n" + n)
                .toList();
    }

    @Override
    public String installedVersion() {
        return OLD;
    }

    @Override
    public String defaultTarget() {
        return NEW;
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        ReleaseTree old = release(OLD);
        release(NEW);
        for (String node : nodes()) {
            old.install(site, root(node));
            String common = "bind %s%nbind-source-addr %1$s%nprotected-mode no%ndir %s%n"
                    .formatted(address(node), Files.createDirectories(data(node)));
            String role = failover == Failover.CLUSTER
                    ? "cluster-enabled yes\ncluster-port " + controlPort + "\ncluster-announce-ip " + address(node)
                    : node.equals("n1") ? "" : "replicaof " + address("n1") + " " + port;
            Files.writeString(
                    data(node).resolve("redis.conf"),
                    common + "port " + port + "\nsave \"\"\nrepl-diskless-sync-delay 0\nrepl-diskless-load swapdb\n"
                            + role + "\n");
            Files.writeString(
                    data(node).resolve("sentinel.conf"),
                    common + "port " + controlPort + "\nsentinel monitor mymaster " + address("n1") + " " + port
                            + " 2\nsentinel failover-timeout mymaster 10000\n");
        }
    }

    /** The programs stay in their conda environment. The server does not start beside a file that {@link #injectFault} has written. */
    private ReleaseTree release(String version) throws IOException, InterruptedException, Unavailable {
        CondaEnvironment conda = new CondaEnvironment(site, "redis-server", version);
        conda.prepare();
        Path tree = site.directory().resolve("redis-" + version);
        Path bin = Files.createDirectories(tree.resolve("bin"));
        for (String program : List.of("redis-server", "redis-cli")) {
            Files.writeString(
                    bin.resolve(program),
                    "#!/bin/sh\ntest ! -e \"$1.fails-%s\" && exec %s \"$@\"\n"
                            .formatted(version, conda.prefix().resolve("bin").resolve(program)));
            Files.setPosixFilePermissions(bin.resolve(program), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        ReleaseTree release = new ReleaseTree(version, tree, List.of("bin"));
        Path archive = site.directory().resolve("redis-" + version + ".tar");
        run(List.of("tar", "--create", "--file", archive.toString(), "--directory", tree.toString(), "bin"));
        releases.add(ReleaseFile.of(version, archive));
        return release;
    }

    @Override
    public List<ReleaseFile> releases() {
        return releases;
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        for (String node : nodes()) {
            start(node, "redis");
            await(node, port, "PONG", "ping");
        }
        if (failover == Failover.CLUSTER) {
            for (int i = 0; i < nodes().size(); i++) {
                String node = nodes().get(i);
                await(node, port, "OK", "cluster meet " + address("n1") + " " + port + " " + controlPort);
                await(
                        node,
                        port,
                        "OK",
                        i < shards
                                ? "cluster addslotsrange " + i * SLOTS / shards + " " + ((i + 1) * SLOTS / shards - 1)
                                : "cluster replicate "
                                        + ask(nodes().get(i % shards), port, "cluster myid")
                                                .strip());
            }
        }
        for (String replica : nodes().subList(shards, nodes().size())) {
            await(replica, port, "master_link_status:up", "info replication");
        }
        if (failover == Failover.SENTINEL) {
            for (String node : nodes()) {
                start(node, "sentinel", "--sentinel");
            }
            for (String node : nodes()) {
                await(node, controlPort, "slaves=2,sentinels=3", "info sentinel");
            }
        }
    }

    private void start(String node, String name, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                root(node).resolve("current/bin/redis-server").toString(),
                data(node).resolve(name + ".conf").toString()));
        command.addAll(List.of(options));
        long pid = site.processes()
                .start(node + "-" + name, command, Map.of(), data(node))
                .process()
                .pid();
        Files.writeString(data(node).resolve(name + ".pid"), pid + "\n");
    }

    void killSentinel(String node) throws InterruptedException {
        site.processes().kill(node + "-sentinel");
    }

    RedisClient connect(String node) throws IOException {
        return new RedisClient(address(node), port);
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        String root = root(node).toString();
        return failover == Failover.CLUSTER
                ? Map.of("root", root, "ip", address(node), "port", "" + port)
                : Map.of("root", root, "ip", address(node), "port", "" + port, "sentinel", "" + controlPort);
    }

    /** One writer that keeps its connection, and tries the next node when a write fails. */
    @Override
    public void startLoad() throws IOException, InterruptedException {
        writing = true;
        requests = CompletableFuture.supplyAsync(this::write, task -> new Thread(task, "redis-writer").start());
        Until.holds("a write is acknowledged", WITHIN, () -> !acknowledged.isEmpty());
    }

    private long write() {
        long key = 0;
        for (int attempt = 0; writing; attempt++) {
            try (RedisClient client = connect(nodes().get(attempt % nodes().size()))) {
                while (writing && client.call("SET k" + ++key + " x").equals("+OK")) {
                    acknowledged.add(key);
                    LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
                }
            } catch (IOException unacknowledged) {
                // The next node may be the primary.
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
        return key;
    }

    @Override
    public LoadFigures stopLoad() throws IOException, InterruptedException {
        writing = false;
        long sent = requests.join();
        Set<Long> missing = new HashSet<>(acknowledged);
        for (String node : nodes()) {
            if (ask(node, port, "role").startsWith("master")) {
                try (RedisClient client = connect(node)) {
                    for (long key : acknowledged) {
                        if (client.call("EXISTS k" + key).equals(":1")) {
                            missing.remove(key);
                        }
                    }
                }
            }
        }
        long lost = missing.size();
        System.out.println("redis: lost " + lost + " of " + acknowledged.size() + " acknowledged writes");
        return new LoadFigures(sent, sent - acknowledged.size(), lost, 0);
    }

    @Override
    public void injectFault(String phase, String node, String target) throws IOException {
        if (!phase.equals("start")) {
            throw new IllegalArgumentException("Redis cannot be made to fail in " + phase);
        }
        Files.createFile(data(node).resolve("redis.conf.fails-" + target));
    }

    @Override
    public void heal() throws IOException {
        for (String node : nodes()) {
            Files.deleteIfExists(data(node).resolve("redis.conf.fails-" + NEW));
        }
    }

    @Override
    public String healCommand() {
        return "rm -f " + site.directory() + "/redis-n?/data/redis.conf.fails-*";
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (String node : nodes()) {
            lines.add(node + ": " + ask(node, port, "role").replace('\n', ' '));
        }
        return lines;
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        for (String node : nodes()) {
            if (!ask(node, port, "info server").contains("redis_version:" + versions.get(node))) {
                wrong.add(node + " does not run " + versions.get(node));
            }
        }
        return wrong;
    }

    @Override
    public Map<String, Object> reportExtras() {
        return Map.of();
    }

    /** Redis overwrites its command line and environment, so the stage cannot find the servers that agents have started. */
    @Override
    public void shutDown() {
        writing = false;
        for (String node : nodes()) {
            for (String file : List.of("sentinel.pid", "redis.pid")) {
                Processes.handleIn(data(node).resolve(file)).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    private void await(String node, int at, String expected, String command) throws IOException, InterruptedException {
        Until.holds(
                node + " answers '" + command + "' with " + expected,
                WITHIN,
                () -> ask(node, at, command).contains(expected));
    }

    private String ask(String node, int at, String command) throws InterruptedException {
        List<String> words = new ArrayList<>(
                List.of(root(node).resolve("current/bin/redis-cli").toString(), "-h", address(node), "-p", "" + at));
        words.addAll(List.of(command.split(" ", -1)));
        try {
            return run(words);
        } catch (IOException e) {
            return "no answer";
        }
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        return site.processes().run(command, site.directory(), WITHIN).output();
    }

    private String address(String node) {
        return "127.0.0." + (11 + nodes().indexOf(node));
    }

    private Path root(String node) {
        return site.directory().resolve("redis-" + node);
    }

    private Path data(String node) {
        return root(node).resolve("data");
    }
}
