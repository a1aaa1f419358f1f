package dev.rota.demo.ejabberd;

import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Until;
import dev.rota.file.Digests;
import dev.rota.load.api.ApiClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Creates, starts, joins, queries and stops the cluster's nodes. */
public final class Nodes {
    private static final Duration COMMAND_WITHIN = Duration.ofSeconds(90);
    private static final Duration STATE_WITHIN = Duration.ofSeconds(60);
    private static final Duration ASK_WITHIN = Duration.ofSeconds(5);
    private static final String EPMD = "epmd";

    private final Site site;
    private final Kit kit;
    private final int epmdPort;
    private final List<Node> all = new ArrayList<>();
    private Optional<ErlangModules> more = Optional.empty();
    private final String cookie = UUID.randomUUID().toString();

    Nodes(Site site, Kit kit) {
        this.site = site;
        this.kit = kit;
        this.epmdPort = site.ports().next();
        for (int i = 1; i <= site.nodeCount(); i++) {
            all.add(plan(i));
        }
    }

    private Node plan(int number) {
        return new Node(
                number,
                site.directory().resolve("n" + number),
                site.ports().next(),
                site.ports().next(),
                site.ports().block(Node.DISTRIBUTION_PORTS),
                epmdPort);
    }

    public List<Node> all() {
        return List.copyOf(all);
    }

    public Node named(String name) {
        return all.stream()
                .filter(n -> n.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + name));
    }

    /** Installs a third-party module on the nodes that are created afterwards. */
    void withHello() {
        more = Optional.of(new ErlangModules(site, kit));
    }

    /** Creates every node's directories, with that release installed as an agent would have done it. */
    void make(String version) throws IOException, InterruptedException {
        for (Node node : all) {
            make(node, version);
        }
    }

    /** Creates an extra node outside the cluster, without starting it. */
    public Node stranger(String version) throws IOException, InterruptedException {
        Node node = plan(all.size() + 1);
        make(node, version);
        return node;
    }

    private void make(Node node, String version) throws IOException, InterruptedException {
        NodeFiles.write(
                node,
                kit,
                cookie,
                site.processes().mark(),
                more.isPresent() ? Map.of("/hello", ErlangModules.HELLO) : Map.of());
        Path release = Files.createDirectories(node.release(version));
        Path artifact = kit.artifact(version);
        site.processes()
                .run(List.of("tar", "--extract", "--file", artifact.toString()), release, COMMAND_WITHIN)
                .orThrow("unpacking " + artifact.getFileName());
        if (more.isPresent()) {
            more.get().writeHello(node.ebin(version), 1);
        }
        Files.writeString(release.resolve(".rota-artifact"), Digests.of(artifact) + "\n");
        Files.createSymbolicLink(node.root().resolve("current"), release);
    }

    /** Starts epmd and the cluster. */
    void startCluster() throws IOException, InterruptedException {
        site.processes()
                .start(
                        EPMD,
                        List.of(
                                kit.program("epmd").toString(),
                                "-address",
                                "127.0.0.1",
                                "-port",
                                String.valueOf(epmdPort)),
                        Map.of(),
                        site.directory());
        form();
    }

    /** Starts the empty nodes and joins them to the first. */
    public void form() throws IOException, InterruptedException {
        for (Node node : all) {
            control(node, "start").orThrow("starting " + node.name());
        }
        for (Node node : all) {
            awaitAnswer(node);
        }
        Node first = all.get(0);
        for (Node node : all.subList(1, all.size())) {
            control(node, "join_cluster", first.member()).orThrow("joining " + node.name());
            Until.holds(
                    node.name() + " is a member",
                    STATE_WITHIN,
                    () -> members(node).contains(first.member())
                            && members(first).contains(node.member()));
        }
        for (Node node : all) {
            Until.holds(
                    node.name() + " sees all members",
                    STATE_WITHIN,
                    () -> members(node).size() == all.size());
        }
    }

    public void awaitAnswer(Node node) throws IOException, InterruptedException {
        Until.holds(
                node.name() + " answers",
                STATE_WITHIN,
                () -> ask(node, "status", "{}").isPresent());
    }

    /** Restarts a node, and returns the time that ejabberd's own commands took. */
    Duration stopAndStart(Node node) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        control(node, "stop").orThrow("stopping " + node.name());
        Until.holds(node.name() + " has gone", STATE_WITHIN, () -> machine(node).isEmpty());
        control(node, "start").orThrow("starting " + node.name());
        awaitAnswer(node);
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Runs the node's own ejabberdctl. */
    public Processes.Outcome control(Node node, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(node.control().toString(), "--config-dir", node.config().toString()));
        command.addAll(List.of(arguments));
        return site.processes().run(command, node.home(), COMMAND_WITHIN);
    }

    /** Calls the node's own API; empty unless the call succeeds. */
    public Optional<String> ask(Node node, String command, String json) {
        return ask(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.http()), command, json);
    }

    static Optional<String> ask(InetSocketAddress api, String command, String json) {
        try {
            ApiClient.Answer answer = new ApiClient(api, ASK_WITHIN).post("/api/" + command, json);
            return answer.status() == 200 ? Optional.of(answer.body()) : Optional.empty();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** The node's response to a request without a command, regardless of its status. */
    String answer(Node node, String path) {
        try {
            return new ApiClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.http()), ASK_WITHIN)
                    .post(path, "{}")
                    .body();
        } catch (IOException silent) {
            return "no answer: " + silent.getMessage();
        }
    }

    /** Members as the node sees them; empty when it does not answer. */
    public List<String> members(Node node) {
        String list = ask(node, "list_cluster", "{}").orElse("");
        return all.stream()
                .map(Node::member)
                .filter(m -> list.contains("\"" + m + "\""))
                .toList();
    }

    /** Kills all processes started here or by an agent. The nodes' data is no longer needed. */
    void end() throws InterruptedException {
        all.forEach(Nodes::kill);
        site.processes().stop(EPMD);
    }

    /** Kills a node's Erlang VM, if it runs, and waits for it to exit. */
    public static void kill(Node node) {
        Optional<ProcessHandle> machine = machine(node);
        if (machine.isPresent()) {
            machine.get().destroyForcibly();
            machine.get()
                    .onExit()
                    .orTimeout(ASK_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                    .exceptionally(late -> machine.get())
                    .join();
        }
    }

    /**
     * Partitions a running node from the others by changing its cookie for them, until it restarts. Its global name server is suspended
     * first. Otherwise Erlang's protection against overlapping partitions would disconnect the other nodes from each other.
     */
    public void cutOff(Node node) throws IOException, InterruptedException {
        String others = all.stream()
                .filter(n -> !n.equals(node))
                .map(n -> "'" + n.member() + "'")
                .collect(Collectors.joining(","));
        String program = "N = '" + node.member() + "', pong = net_adm:ping(N),"
                + " [true = rpc:call(N, erlang, set_cookie, [M, cut_off]) || M <- [" + others + "]],"
                + " ok = rpc:call(N, sys, suspend, [global_name_server]),"
                + " [rpc:call(N, erlang, disconnect_node, [M]) || M <- [" + others + "]], halt(0).";
        site.processes()
                .run(
                        List.of(
                                kit.program("erl").toString(),
                                "-noshell",
                                "-hidden",
                                "-sname",
                                "cut@localhost",
                                "-eval",
                                program),
                        Map.of(
                                "HOME", node.home().toString(),
                                "ERL_EPMD_PORT", String.valueOf(epmdPort),
                                "ERL_INETRC", node.config().resolve("inetrc").toString()),
                        node.home(),
                        COMMAND_WITHIN,
                        line -> {})
                .orThrow("cutting " + node.name() + " off");
    }

    /** Whether a node's Erlang VM is alive, in any state. */
    public static boolean runs(Node node) {
        return machine(node).isPresent();
    }

    /** Finds the node's Erlang VM by its spool directory, because the PID file disappears long before the VM exits. */
    private static Optional<ProcessHandle> machine(Node node) {
        String spool = "dir \"" + node.spool() + "\"";
        return ProcessHandle.allProcesses()
                .filter(p -> p.info().commandLine().orElse("").contains(spool))
                .findFirst();
    }
}
