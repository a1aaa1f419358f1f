package dev.rota.demo;

import com.google.common.collect.Maps;
import dev.rota.demo.standin.Clients;
import dev.rota.demo.standin.Front;
import dev.rota.sample.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The sample product: nodes on loopback, the small balancer in front of them, clients that write and read keys. */
public final class SampleProduct implements Product, Reloadable {
    private static final Release INSTALLED = Release.V1_0;

    /** The probe interval, which bounds the measurement error at each end of an outage. */
    private static final Duration PROBE_EVERY = Duration.ofMillis(200);

    /** The phases that support fault injection. Each has a fault of the same name. */
    static final List<String> PHASES = List.of("backup", "check", "join", "leave", "start");
    /** The phases that the new release runs. Their faults affect only that release, so a rollback succeeds. */
    private static final Set<String> RUN_BY_NEW = Set.of("join", "start");

    static final List<String> TARGETS = Arrays.stream(Release.values())
            .filter(release -> release != INSTALLED)
            .map(Release::version)
            .toList();

    private final Site site;
    private final SampleNodes nodes;
    private final Front front;
    private final List<ReleaseFile> releases = new ArrayList<>();
    private Clients clients = new Clients(10, 60);
    private boolean watched;
    private Map<String, Object> settings = Map.of();

    public SampleProduct(Site site) {
        this.site = site;
        this.nodes = new SampleNodes(site);
        this.front = new Front(site);
    }

    @Override
    public String name() {
        return "sample";
    }

    @Override
    public String cluster() {
        return "shop";
    }

    @Override
    public List<String> nodes() {
        return nodes.names();
    }

    @Override
    public String installedVersion() {
        return INSTALLED.version();
    }

    @Override
    public String defaultTarget() {
        return Release.V1_1.version();
    }

    /** Address clients use. */
    public String url() {
        return front.url();
    }

    /** A node's own URL, bypassing the balancer. */
    public String url(String node) {
        return nodes.url(node);
    }

    /** A node's directory. */
    public Path home(String node) {
        return nodes.home(node);
    }

    /** Writes a key through the balancer, and returns whether the write was accepted. */
    public boolean put(String key, String value) throws InterruptedException {
        return Http.put(url() + "/kv/" + key, value).isPresent();
    }

    /** Reads a key through the balancer. */
    public Optional<String> get(String key) throws InterruptedException {
        return Http.get(url() + "/kv/" + key);
    }

    @Override
    public List<String> changeModules(Path directory) throws IOException {
        SampleModules.write(directory, "Greeter", "hullo", "hello");
        SampleModules.write(directory, "Clock", "day", "DAY");
        return List.of("Clock", "Greeter");
    }

    @Override
    public String answer(String node, String module) throws InterruptedException {
        return ask(node, "/ask/" + module + "/" + node).orElse("no answer").replaceFirst(", number.*", "");
    }

    @Override
    public Map<String, Long> ownCommands(String node, List<String> modules) {
        return Map.of();
    }

    /** The digest of each node's data. */
    public Map<String, String> digests() throws InterruptedException {
        Map<String, String> digests = new LinkedHashMap<>();
        for (String node : nodes()) {
            digests.put(node, ask(node, "/digest").orElse("no answer"));
        }
        return digests;
    }

    /** Starts a node without Rota, and waits until it responds. */
    public void startNode(String node) throws IOException, InterruptedException {
        nodes.start(node);
        nodes.awaitReady(node);
    }

    /** How often a node received an operation: start, stop, backup, leave or join. */
    public int counted(String node, String operation) throws IOException {
        return nodes.counted(node, operation).size();
    }

    @Override
    public void prepare() throws IOException {
        for (Release release : Release.values()) {
            Path artifact = SampleReleases.build(
                    release, site.repository(), site.directory().resolve("artifacts"));
            releases.add(ReleaseFile.of(release.version(), artifact));
        }
        nodes.make(INSTALLED, releases.get(0).artifact());
    }

    @Override
    public List<ReleaseFile> releases() {
        return List.copyOf(releases);
    }

    @Override
    public Optional<Path> notes() {
        return Optional.of(site.repository().resolve("deploy/sample/notes"));
    }

    @Override
    public void watch() {
        watched = true;
    }

    /** The file that blocks the next turn in a watched cluster while it exists. */
    public Path alert() {
        return site.directory().resolve("alert");
    }

    @Override
    public Map<String, Object> watching() {
        String every = PROBE_EVERY.toMillis() + "ms";
        return watched
                ? Map.of(
                        "probe", Map.of("http", url() + "/ready", "every", every),
                        "blockers",
                                List.of(Map.of(
                                        "name",
                                        "alerts",
                                        "run",
                                        List.of("/usr/bin/test", "!", "-e", alert().toString()),
                                        "every",
                                        every)))
                : settings;
    }

    /** Sets the coordinator's configuration for a cluster that is not watched. */
    public void configure(Map<String, Object> cluster) {
        settings = Map.copyOf(cluster);
    }

    /** Makes a release fail 20 % of its requests on every node, although it passes its health check. */
    public void makeFlaky(String release) throws IOException {
        for (String node : nodes()) {
            fault(node, "flaky", true, release);
        }
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        nodes.startCluster();
        front.start(Maps.toMap(nodes(), nodes::url));
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return Map.of("root", nodes.home(node).toString(), "address", nodes.address(node), "balancer", front.admin());
    }

    @Override
    public void kill(String node) {
        Processes.handleIn(nodes.pidFile(node)).ifPresent(Processes::killNow);
    }

    /** How the balancer sees each node; empty when it does not answer. */
    public Map<String, String> backends() throws InterruptedException {
        return front.backends();
    }

    /** The nodes that the balancer uses; empty when it does not answer. */
    public Optional<Set<String>> serving() throws InterruptedException {
        Map<String, String> states = backends();
        if (states.isEmpty()) {
            return Optional.empty();
        }
        states.values().retainAll(List.of("up"));
        return Optional.of(states.keySet());
    }

    /** The requester of each occurrence of an operation on a node: start, stop, backup, leave or join. */
    public List<String> askers(String node, String operation) throws IOException {
        return nodes.counted(node, operation).stream()
                .map(line -> line.split("\t", -1)[2])
                .toList();
    }

    @Override
    public void startLoad() throws IOException, InterruptedException {
        clients.start(url());
    }

    /** Like {@link #startLoad()}, with other clients. */
    public void startLoad(Clients others) throws IOException, InterruptedException {
        clients.close();
        clients = others;
        startLoad();
    }

    @Override
    public LoadFigures stopLoad() throws InterruptedException {
        return clients.stop();
    }

    @Override
    public void injectFault(String phase, String node, String target) throws IOException {
        if (!PHASES.contains(phase)) {
            throw new IllegalArgumentException(
                    "the sample product can be made to fail in " + String.join(", ", PHASES) + ", not in " + phase);
        }
        if (!nodes().contains(node)) {
            throw new IllegalArgumentException("there is no node " + node);
        }
        fault(node, phase, true, RUN_BY_NEW.contains(phase) ? target : "");
    }

    /** Switches one of the product's own faults on or off. */
    public void fault(String node, String fault, boolean on) throws IOException {
        fault(node, fault, on, "");
    }

    private void fault(String node, String fault, boolean on, String release) throws IOException {
        Path file = nodes.home(node).resolve("fault").resolve(fault);
        if (on) {
            Files.writeString(file, release);
        } else {
            Files.deleteIfExists(file);
        }
    }

    @Override
    public void heal() throws IOException {
        for (String node : nodes()) {
            for (String fault : PHASES) {
                fault(node, fault, false);
            }
        }
    }

    @Override
    public String healCommand() {
        return "rm -f " + site.directory() + "/*/fault/*";
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (String node : nodes()) {
            String ready = ask(node, "/ready").orElse("does not answer");
            String version = ask(node, "/version").orElse("");
            String members = ask(node, "/members").orElse("").replace('\n', ' ');
            lines.add((node + ": " + ready + " " + version + " " + members).strip());
        }
        return lines;
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        Map<String, String> digests = new LinkedHashMap<>();
        for (String node : nodes()) {
            String version = Objects.requireNonNull(versions.get(node));
            String greeting = Release.of(version).map(Release::greeting).orElse("?");
            String answer = ask(node, "/version").orElse("no answer");
            if (!answer.contains("\"version\":\"" + version + "\"") || !answer.contains("\"" + greeting + "\"")) {
                wrong.add(node + ": expected version " + version + ", found: " + answer);
            }
            List<String> members =
                    Arrays.asList(ask(node, "/members").orElse("").split("\n", -1));
            if (!members.equals(nodes())) {
                wrong.add(node + ": expected members " + nodes() + ", found " + members);
            }
            digests.put(node, ask(node, "/digest").orElse("no answer"));
        }
        if (new TreeSet<>(digests.values()).size() != 1) {
            wrong.add("the nodes contain different data: " + digests);
        }
        Map<String, String> states = backends();
        for (String node : nodes()) {
            if (!"up".equals(states.get(node))) {
                wrong.add("the balancer does not use " + node + ": " + states);
            }
        }
        return wrong;
    }

    @Override
    public Map<String, Object> reportExtras() {
        return clients.failures();
    }

    @Override
    public void shutDown() throws InterruptedException {
        clients.close();
        front.stop();
        nodes.stopAll();
    }

    private Optional<String> ask(String node, String path) throws InterruptedException {
        return Http.get(nodes.url(node) + path).map(String::strip);
    }
}
