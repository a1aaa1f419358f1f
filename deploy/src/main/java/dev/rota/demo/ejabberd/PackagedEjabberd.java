package dev.rota.demo.ejabberd;

import dev.rota.demo.LoadFigures;
import dev.rota.demo.Processes;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Reloadable;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.load.api.ApiClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An ejabberd cluster installed from packages on systemd hosts. The agents discover its layout and storage. */
public final class PackagedEjabberd implements Product, Reloadable {
    private static final String REPACKAGED = "23.04";

    private final Site site;
    private final PackagedSetup setup;
    private final boolean keep;
    private final List<String> names;
    private final SystemdHosts hosts;
    private final NodeRuntime runtime;
    private final PackagedNodes nodes;
    private final PackagedServices services;
    private final PackagedLoad load;
    private final ErlangModules modules;
    private final Map<String, String> parameters = new HashMap<>();
    private final Map<String, String> units = new LinkedHashMap<>();
    private boolean withHello;

    /**
     * Describes the nodes {@code n1}, {@code n2}, ... and one more host, {@code services}; starts nothing.
     *
     * @param keep whether the hosts may outlive this JVM
     */
    public PackagedEjabberd(Site site, PackagedSetup setup, boolean keep) {
        this.site = site;
        this.setup = setup;
        this.keep = keep;
        this.names = IntStream.rangeClosed(1, site.nodeCount())
                .mapToObj(i -> "n" + i)
                .toList();
        this.hosts = new SystemdHosts(
                site,
                Stream.concat(names.stream(), Stream.of(PackagedServices.HOST)).toList());
        this.runtime = setup.compose() ? new NodeRuntime.Compose(hosts) : new NodeRuntime.Systemd(hosts);
        this.nodes = new PackagedNodes(hosts, names, runtime);
        this.services = new PackagedServices(hosts, names);
        this.load = new PackagedLoad(hosts, names, setup, runtime);
        this.modules = new ErlangModules(site, hosts.command(PackagedServices.HOST, "erl"));
        if (setup.haproxy()) {
            parameters.putAll(services.balancerParameters());
        }
        if (setup.compose()) {
            parameters.put("compose", NodeRuntime.Compose.SERVICE);
        }
        if (setup.postgresql()) {
            parameters.put("apply_sql", "yes");
        }
    }

    /** Replaces the recipe parameters of agents that are started from now on. */
    public void parameters(Map<String, String> replacement) {
        parameters.clear();
        parameters.putAll(replacement);
    }

    /** Runs the ejabberdctl that a node's unit uses. */
    public Processes.Outcome control(String node, String... arguments) throws IOException, InterruptedException {
        return runtime.control(node, arguments);
    }

    /** Starts PostgreSQL and configures the stopped nodes to keep their data in it. */
    public void usePostgresql() throws IOException, InterruptedException {
        services.startPostgresql();
    }

    /** Starts the nodes with their current configuration and joins them. */
    public void startNodes() throws IOException, InterruptedException {
        runtime.start(names);
    }

    @Override
    public Optional<SystemdHosts> systemdHosts() {
        return Optional.of(hosts);
    }

    @Override
    public String name() {
        return "ejabberd";
    }

    @Override
    public String cluster() {
        return "chat";
    }

    @Override
    public List<String> nodes() {
        return names;
    }

    @Override
    public String installedVersion() {
        return setup.version();
    }

    @Override
    public String defaultTarget() {
        return REPACKAGED;
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        hosts.up(setup.image(), keep);
        if (setup.compose()) {
            hosts.provision("ejabberd-images.sh", names);
        }
    }

    /** The installed release is left out: an operator who installed it with apt has no file of it. */
    @Override
    public List<ReleaseFile> releases() {
        return setup.upgradable()
                ? EjabberdProduct.TARGETS.stream()
                        .map(version -> ReleaseFile.of(version, hosts.image().resolve("srv/ejabberd-" + version)))
                        .toList()
                : List.of();
    }

    /** One release comes from the nodes' repositories and the other as files, so that both sources are exercised. */
    @Override
    public List<String> releaseSource(ReleaseFile release) throws IOException {
        if (setup.compose()) {
            String registry = hosts.address(PackagedServices.HOST, 0).getHostString() + ":5000";
            return List.of("--image", "http://" + registry + "/ejabberd:" + release.version());
        }
        if (release.version().equals(REPACKAGED)) {
            return List.of("--package", "ejabberd=" + REPACKAGED + "-1");
        }
        try (Stream<Path> files = Files.list(release.artifact())) {
            return files.sorted()
                    .flatMap(file -> Stream.of("--file", file.toString()))
                    .toList();
        }
    }

    @Override
    public Optional<Path> notes() throws IOException {
        Path notes = site.directory().resolve("notes");
        ReleaseNotes.write(notes);
        return Optional.of(notes);
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        nodes.configureForLoad(withHello);
        if (withHello) {
            modules.writeHello(hosts.shared(), 1);
            for (String node : names) {
                hosts.sh(node, """
                        cd ~ejabberd
                        install -D -m 644 -t .ejabberd-modules/$1/ebin /shared/$1.beam
                        echo 'summary: "Answers /hello"' > .ejabberd-modules/$1/$1.spec
                        chown -R ejabberd: .ejabberd-modules
                        """, ErlangModules.HELLO);
            }
        }
        if (setup.postgresql()) {
            usePostgresql();
        }
        startNodes();
        if (setup.haproxy()) {
            services.startHaproxy();
        }
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return Map.copyOf(parameters);
    }

    @Override
    public void startLoad() throws IOException, InterruptedException {
        load.start();
    }

    @Override
    public LoadFigures stopLoad() throws IOException, InterruptedException {
        return load.stop();
    }

    /**
     * Checks the data again after {@link #stopLoad}, and returns one line for each accepted write and node that lacks it.
     *
     * @param onlyBeforeRollout ignore later writes, which restoring a backup discards
     */
    public List<String> lostWrites(boolean onlyBeforeRollout) throws IOException, InterruptedException {
        return load.lostWrites(onlyBeforeRollout);
    }

    @Override
    public void withModules() {
        withHello = true;
    }

    @Override
    public List<String> changeModules(Path directory) throws IOException, InterruptedException {
        modules.writeApi(Path.of(hosts.sh(PackagedServices.HOST, "dpkg -L ejabberd | grep '/ebin$'")), directory);
        modules.writeHello(directory, 2);
        return List.of(ErlangModules.API, ErlangModules.HELLO);
    }

    @Override
    public String answer(String node, String module) {
        try {
            return new ApiClient(hosts.address(node, PackagedNodes.API_PORT), Duration.ofSeconds(10))
                    .post(module.equals(ErlangModules.API) ? "/api" : "/hello", "{}")
                    .body();
        } catch (IOException e) {
            throw new UncheckedIOException(node + " does not answer", e);
        }
    }

    @Override
    public Map<String, Long> ownCommands(String node, List<String> changed) {
        return Map.of();
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (String node : names) {
            try {
                lines.add(node + ": " + runtime.state(node) + "; "
                        + control(node, "status").output().replace('\n', ' '));
            } catch (IOException e) {
                lines.add(node + ": " + e.getMessage());
            }
        }
        return lines;
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> problems = new ArrayList<>(load.problems());
        for (String node : names) {
            try {
                units.put(node, runtime.state(node));
                problems.addAll(nodes.problems(node, Objects.requireNonNull(versions.get(node))));
            } catch (IOException e) {
                problems.add(node + ": " + e.getMessage());
            }
        }
        return problems;
    }

    @Override
    public Map<String, Object> reportExtras() {
        Map<String, Object> extras = new LinkedHashMap<>(load.figures());
        extras.put("install", setup.compose() ? "compose" : "package");
        extras.put("storage", setup.postgresql() ? "postgresql" : "mnesia");
        extras.put("balancer", setup.haproxy() ? "haproxy" : "none");
        extras.put("units", new LinkedHashMap<>(units));
        return extras;
    }

    @Override
    public void shutDown() {
        load.close();
        hosts.close();
    }
}
