package dev.rota.demo.nextcloud;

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

/** Nextcloud on its stand-in: app servers behind haproxy, each with a configuration of its own, all with one database of MariaDB. */
public final class NextcloudProduct implements Product {
    public static final List<String> TARGETS = Releases.VERSIONS.subList(1, Releases.VERSIONS.size());
    public static final List<String> PHASES = Faults.PHASES;

    private final Site site;
    private final Tools tools;
    private final MariaDb database;
    private final Haproxy balancer;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Mending mending;
    private final Faults faults;
    private List<ReleaseFile> releases = List.of();
    private final Clients clients = new Clients(5, 50);

    public NextcloudProduct(Site site) {
        this.site = site;
        this.tools = new Tools(site);
        this.database = new MariaDb(site, tools, site.directory().resolve("mariadb"));
        this.balancer = new Haproxy(site);
        for (int i = 1; i <= site.nodeCount(); i++) {
            nodes.put("n" + i, new Node(site, "n" + i));
        }
        this.mending = new Mending(site);
        this.faults = new Faults(database, mending);
    }

    @Override
    public String name() {
        return "nextcloud";
    }

    @Override
    public String cluster() {
        return "cloud";
    }

    @Override
    public List<String> nodes() {
        return List.copyOf(nodes.keySet());
    }

    @Override
    public String installedVersion() {
        return Releases.VERSIONS.get(0);
    }

    @Override
    public String defaultTarget() {
        return Releases.VERSIONS.get(2);
    }

    /** The installation on an app server. */
    public Path root(String node) {
        return node(node).root();
    }

    /** Runs occ on an app server; throws if it fails. */
    public void occ(String node, String... words) throws IOException, InterruptedException {
        node(node).occ(words);
    }

    /** The database's schema and rows as SQL. */
    public String data() throws IOException, InterruptedException {
        return database.dump(List.of("nextcloud"));
    }

    /** Writes a key through the balancer, and returns whether the write was accepted. */
    public boolean put(String key, String value) throws InterruptedException {
        return Http.put(balancer.url() + "/kv/" + key, value).isPresent();
    }

    /** Reads a key through the balancer. */
    public Optional<String> get(String key) throws InterruptedException {
        return Http.get(balancer.url() + "/kv/" + key);
    }

    /** Publishes a version of the calendar app for a range of major releases in the app store. */
    public void offerCalendar(String version, int first, int last) throws IOException {
        Path info = Files.createDirectories(store().resolve("calendar/appinfo")).resolve("info.xml");
        Files.writeString(info, Releases.app("calendar", version, first, last));
    }

    private Path store() {
        return site.directory().resolve("store");
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        offerCalendar("4.3.0", 26, 27);
        tools.prepare();
        releases = Releases.build(site);
        database.start();
        database.sql(
                "",
                "create database nextcloud; use nextcloud;"
                        + " create table oc_appconfig (appid varchar(64), configkey varchar(64), configvalue text, primary key (appid, configkey));"
                        + " insert into oc_appconfig values ('calendar', 'colour', 'green'), ('calendar', 'enabled', 'yes'), ('files', 'enabled', 'yes');"
                        + " insert into oc_appconfig values ('files', 'installed_version', '" + installedVersion()
                        + "');"
                        + " create table oc_migrations (app varchar(64), version varchar(64), primary key (app, version));"
                        + " insert into oc_migrations values ('core', '" + Releases.migration(Releases.FIRST_MAJOR)
                        + "');"
                        + " create table oc_files (name varchar(190) primary key, content varchar(64))");
        for (Node node : nodes.values()) {
            node.make(tools, database, releases.get(0).artifact(), installedVersion(), store());
        }
    }

    @Override
    public List<ReleaseFile> releases() {
        return releases;
    }

    /** Builds an archive with the name of one release and the files of another. {@code leastPhp} is {@code 80000} for PHP 8.0. */
    public Path archive(String name, String release, int leastPhp) throws IOException {
        return Releases.build(site, release, leastPhp, site.directory().resolve("nextcloud-" + name + ".tar.gz"));
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        Map<String, String> servers = new LinkedHashMap<>();
        for (Node node : nodes.values()) {
            node.units().systemctl("start", Node.WEB);
            servers.put(node.name(), node.address());
        }
        balancer.startWeb(tools, servers, "/status.php");
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return node(node).parameters();
    }

    @Override
    public Map<String, String> agentEnvironment(String node) {
        return node(node).environment();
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
        faults.inject(phase, node(node));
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
            lines.add(node.name() + ": " + answer(node));
        }
        return lines;
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        for (Node node : nodes.values()) {
            String version = Objects.requireNonNull(versions.get(node.name()));
            String answer = answer(node);
            if (!answer.contains("\"versionstring\":\"" + version + "\"")) {
                wrong.add(node.name() + ": expected version " + version + ", found " + answer);
            }
            if (!answer.contains("\"maintenance\":false") || !answer.contains("\"needsDbUpgrade\":false")) {
                wrong.add(node.name() + " should be in service, but answers " + answer);
            }
        }
        if (!balancer.serving().equals(nodes.keySet())) {
            wrong.add("expected all app servers in haproxy, found " + balancer.serving());
        }
        return wrong;
    }

    private static String answer(Node node) throws InterruptedException {
        return Http.get("http://" + node.address() + "/status.php").orElse("does not answer");
    }

    @Override
    public Map<String, Object> reportExtras() {
        return clients.failures();
    }

    @Override
    public void shutDown() throws InterruptedException {
        clients.close();
        try {
            balancer.stop();
            for (Node node : nodes.values()) {
                if (Files.isDirectory(node.root())) {
                    node.units().systemctl("stop", Node.WEB);
                }
            }
            database.kill();
        } catch (IOException e) {
            System.err.println("demo: a web server could not be stopped: " + e.getMessage());
        }
    }

    private Node node(String name) {
        return Optional.ofNullable(nodes.get(name))
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + name));
    }
}
