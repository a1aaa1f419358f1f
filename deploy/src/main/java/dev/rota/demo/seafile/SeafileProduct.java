package dev.rota.demo.seafile;

import dev.rota.demo.Http;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.Clients;
import dev.rota.demo.standin.Haproxy;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Mending;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A Seafile cluster on its stand-in: frontends behind haproxy, the last node a backend, all with the databases of one MariaDB. */
public final class SeafileProduct implements Product {
    /** The installed release, its next maintenance release, and one that needs two migrations. */
    private static final List<String> VERSIONS = List.of("9.0.2", "9.0.16", "11.0.13");

    public static final List<String> TARGETS = VERSIONS.subList(1, VERSIONS.size());
    public static final List<String> PHASES = Faults.PHASES;

    private final Site site;
    private final SeafileSetup setup;
    private final Tools tools;
    private final MariaDb database;
    private final Haproxy balancer;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Mending mending;
    private final Faults faults;
    private List<ReleaseFile> releases = List.of();
    private final Clients clients = new Clients(5, 50);

    public SeafileProduct(Site site) {
        this(site, new SeafileSetup("seafile-server", VERSIONS, "ccnet_db"));
    }

    /** Describes a cluster with custom releases or databases. */
    public SeafileProduct(Site site, SeafileSetup setup) {
        this.setup = setup;
        this.site = site;
        this.tools = new Tools(site);
        this.database = new MariaDb(site, tools, site.directory().resolve("mariadb"));
        this.balancer = new Haproxy(site);
        for (int i = 1; i <= site.nodeCount(); i++) {
            String name = "n" + i;
            nodes.put(name, new Node(site, setup, name, i > 1 && i == site.nodeCount()));
        }
        this.mending = new Mending(site);
        this.faults = new Faults(database, mending);
    }

    @Override
    public String name() {
        return "seafile";
    }

    @Override
    public String cluster() {
        return "files";
    }

    @Override
    public List<String> nodes() {
        return List.copyOf(nodes.keySet());
    }

    @Override
    public String installedVersion() {
        return setup.versions().get(0);
    }

    @Override
    public String defaultTarget() {
        return setup.versions().get(setup.versions().size() - 1);
    }

    public Site site() {
        return site;
    }

    /** The databases all nodes share. */
    public MariaDb database() {
        return database;
    }

    /** Seafile's directory on a node. */
    public Path top(String node) {
        return node(node).top();
    }

    /** The databases' schemas and rows as SQL. */
    public String data() throws IOException, InterruptedException {
        return database.dump(setup.databases());
    }

    /** Writes the {@code conf/.env} that 12.0 and later need on every node, with or without the database variables. */
    public void writeEnvironment(boolean complete) throws IOException {
        String variables = """
                SEAFILE_MYSQL_DB_HOST=127.0.0.1
                SEAFILE_MYSQL_DB_PORT=%d
                SEAFILE_MYSQL_DB_USER=%s
                SEAFILE_MYSQL_DB_PASSWORD='%s'
                SEAFILE_MYSQL_DB_CCNET_DB_NAME=%s
                """.formatted(
                        database.port(),
                        MariaDb.USER,
                        MariaDb.PASSWORD,
                        setup.databases().get(0));
        // The stand-in uses no cache, so any port that listens will do.
        String cache = "CACHE_PROVIDER=redis\nREDIS_HOST=127.0.0.1\nREDIS_PORT=" + database.port() + "\n";
        for (Node node : nodes.values()) {
            Files.writeString(node.conf(".env"), "JWT_PRIVATE_KEY=demo\n" + cache + (complete ? variables : ""));
        }
    }

    /** Writes a key through the balancer, and returns whether the write was accepted. */
    public boolean put(String key, String value) throws InterruptedException {
        return Http.put(balancer.url() + "/kv/" + key, value).isPresent();
    }

    /** Reads a key through the balancer. */
    public Optional<String> get(String key) throws InterruptedException {
        return Http.get(balancer.url() + "/kv/" + key);
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        tools.prepare();
        for (Node node : nodes.values()) {
            node.host().start();
        }
        releases = setup.buildReleases(site);
        setup.startDatabase(site, tools, database);
        for (Node node : nodes.values()) {
            node.make(tools, database, releases.get(0).artifact(), installedVersion());
        }
    }

    @Override
    public List<ReleaseFile> releases() {
        return releases;
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        Map<String, String> servers = new LinkedHashMap<>();
        for (Node node : nodes.values()) {
            node.start();
            if (!node.backend()) {
                servers.put(node.name(), node.address());
            }
        }
        balancer.startWeb(tools, servers, "/api2/ping/");
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        Map<String, String> parameters = new LinkedHashMap<>(node(node).parameters());
        if (!node(node).backend()) {
            parameters.putAll(balancer.parameters());
        }
        return parameters;
    }

    @Override
    public Map<String, String> agentEnvironment(String node) {
        return node(node).environment();
    }

    @Override
    public List<String> enter(String node) {
        return node(node).host().enter();
    }

    @Override
    public void startLoad() throws IOException, InterruptedException {
        clients.start(balancer.url());
    }

    @Override
    public LoadFigures stopLoad() throws InterruptedException {
        return clients.stop();
    }

    @Override
    public void injectFault(String phase, String node, String target) throws IOException {
        faults.inject(phase, node(node), target);
    }

    @Override
    public void heal() throws IOException {
        mending.execute();
    }

    @Override
    public String healCommand() {
        return mending.command();
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (Node node : nodes.values()) {
            lines.add(node.name() + ": " + node.installed() + " is installed"
                    + (node.backend() ? ", a backend" : ", answers " + answer(node)));
        }
        return lines;
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        Set<String> frontends = new TreeSet<>();
        for (Node node : nodes.values()) {
            String version = Objects.requireNonNull(versions.get(node.name()));
            if (!node.installed().equals(setup.packageName() + "-" + version)) {
                wrong.add(node.name() + ": expected " + version + ", found " + node.installed());
            }
            if (!node.backend()) {
                frontends.add(node.name());
                if (!answer(node).contains("\"version\":\"" + version + "\"")) {
                    wrong.add(node.name() + ": expected version " + version + ", found " + answer(node));
                }
            }
        }
        if (!balancer.serving().equals(frontends)) {
            wrong.add("haproxy: expected " + frontends + ", found " + balancer.serving());
        }
        return wrong;
    }

    private static String answer(Node node) throws InterruptedException {
        return Http.get("http://" + node.address() + "/api2/server-info/").orElse("nothing");
    }

    @Override
    public Map<String, Object> reportExtras() {
        return clients.failures();
    }

    @Override
    public void shutDown() throws InterruptedException {
        clients.close();
        balancer.stop();
        for (Node node : nodes.values()) {
            node.host().stop();
        }
        database.kill();
    }

    private Node node(String name) {
        return Optional.ofNullable(nodes.get(name))
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + name));
    }
}
