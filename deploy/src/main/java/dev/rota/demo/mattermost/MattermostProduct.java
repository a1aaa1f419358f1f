package dev.rota.demo.mattermost;

import dev.rota.demo.Http;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.Clients;
import dev.rota.demo.standin.Front;
import dev.rota.demo.standin.Postgres;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A high-availability cluster of Mattermost: stand-ins for its servers, a real PostgreSQL that they share, and a load balancer. */
public final class MattermostProduct implements Product {
    public static final List<String> PHASES =
            List.of("announce", "backup", "check", "cleanup", "drain", "install", "start", "stop", "undrain");
    public static final List<String> TARGETS =
            MattermostReleases.VERSIONS.subList(1, MattermostReleases.VERSIONS.size());

    private final Site site;
    private final Tools tools;
    private final Postgres postgres;
    private final MattermostDatabase database;
    private final Front front;
    private final List<MattermostNode> nodes = new ArrayList<>();
    private final List<ReleaseFile> releases = new ArrayList<>();
    private final Clients clients = new Clients(10, 100);

    public MattermostProduct(Site site) {
        this.site = site;
        this.tools = new Tools(site);
        this.postgres = new Postgres(site, tools, site.directory().resolve("postgres"));
        this.database = new MattermostDatabase(postgres);
        this.front = new Front(site);
        for (int i = 1; i <= site.nodeCount(); i++) {
            nodes.add(new MattermostNode(site, "n" + i));
        }
    }

    @Override
    public String name() {
        return "mattermost";
    }

    @Override
    public String cluster() {
        return "talk";
    }

    @Override
    public List<String> nodes() {
        return nodes.stream().map(MattermostNode::name).toList();
    }

    @Override
    public String installedVersion() {
        return MattermostReleases.VERSIONS.get(0);
    }

    @Override
    public String defaultTarget() {
        return MattermostReleases.VERSIONS.get(1);
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        tools.prepare();
        releases.addAll(MattermostReleases.build(site));
        for (MattermostNode node : nodes) {
            node.install(releases.get(0).artifact(), tools, postgres, front);
        }
    }

    @Override
    public List<ReleaseFile> releases() {
        return List.copyOf(releases);
    }

    /** The Team edition of a release, which is another archive. */
    public Path teamEdition(String version) throws IOException {
        return MattermostReleases.build(
                site, "mattermost-team-%s-linux-amd64.tar.gz".formatted(version), version, false);
    }

    @Override
    public Optional<Path> notes() throws IOException {
        return Optional.of(MattermostReleases.notes(site.directory().resolve("notes")));
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        database.make();
        Map<String, String> urls = new LinkedHashMap<>();
        for (MattermostNode node : nodes) {
            node.start();
            urls.put(node.name(), node.url());
        }
        front.start(urls);
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return node(node).parameters(postgres, front);
    }

    @Override
    public Map<String, String> agentEnvironment(String node) {
        return node(node).environment();
    }

    @Override
    public void startLoad() throws IOException, InterruptedException {
        clients.start(front.url());
    }

    @Override
    public LoadFigures stopLoad() throws InterruptedException {
        return clients.stop();
    }

    @Override
    public void injectFault(String phase, String node, String target) throws IOException {
        MattermostNode place = node(node);
        switch (phase) {
            // Any node may get the announcement.
            case "announce" -> {
                for (MattermostNode each : nodes) {
                    Files.writeString(each.fault("announce"), "");
                }
            }
            case "backup" -> Files.writeString(place.fault(MattermostNode.NO_DUMP), "");
            case "drain", "install", "undrain" -> Files.writeString(place.fault(phase), "");
            case "check" -> Files.writeString(place.fault("files"), "");
            case "cleanup" -> Files.writeString(place.fault("hash"), "");
            case "start" -> Files.writeString(place.fault(phase), target);
            case "stop" -> Files.writeString(place.stuck(), "");
            default ->
                throw new IllegalArgumentException(
                        "Mattermost can be made to fail in " + String.join(", ", PHASES) + ", not in " + phase);
        }
    }

    @Override
    public void heal() throws IOException {
        for (MattermostNode node : nodes) {
            for (String fault : List.of(
                    "announce", MattermostNode.NO_DUMP, "drain", "files", "hash", "install", "start", "undrain")) {
                Files.deleteIfExists(node.fault(fault));
            }
            Files.deleteIfExists(node.stuck());
        }
    }

    @Override
    public String healCommand() {
        return "rm -f " + site.directory() + "/*/fault/* " + site.directory() + "/*/units/*-fails";
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (MattermostNode node : nodes) {
            lines.add(node.name() + ": "
                    + Http.get(node.url() + "/api/v4/system/ping?get_server_status=true")
                            .orElse("is unhealthy"));
        }
        return lines;
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        Map<String, String> running = running();
        for (MattermostNode node : nodes) {
            String wanted = versions.getOrDefault(node.name(), "");
            String found = running.getOrDefault(node.name(), "nothing");
            if (!found.equals(wanted)) {
                wrong.add(node.name() + ": expected version " + wanted + ", found " + found);
            }
            if (Http.get(node.url() + "/api/v4/system/ping?get_server_status=true")
                    .isEmpty()) {
                wrong.add(node.name() + " is unhealthy");
            }
        }
        if (!front.serving().equals(nodes())) {
            wrong.add("expected all nodes in the balancer, found " + front.serving());
        }
        return wrong;
    }

    /** The versions of the nodes that have sent a heartbeat in the last few seconds. */
    private Map<String, String> running() throws InterruptedException {
        Map<String, String> running = new LinkedHashMap<>();
        Http.get(nodes.get(0).url() + "/api/v4/cluster/status", "Bearer " + MattermostNode.TOKEN)
                .ifPresent(answer -> Json.list(Json.parse("{\"nodes\":" + answer + "}"), "nodes")
                        .forEach(e -> running.put(
                                Json.text(e.getAsJsonObject(), "id"), Json.text(e.getAsJsonObject(), "version"))));
        return running;
    }

    @Override
    public Map<String, Object> reportExtras() {
        return clients.failures();
    }

    /** The database's content as text. */
    public String database() throws IOException, InterruptedException {
        return database.content();
    }

    /** Runs a statement in the database; rows with columns separated by tabs. */
    public String sql(String statement) throws IOException, InterruptedException {
        return database.sql(statement);
    }

    /** Where a node is installed. */
    public Path root(String node) {
        return node(node).root();
    }

    private MattermostNode node(String name) {
        return nodes.stream()
                .filter(n -> n.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + name));
    }

    @Override
    public void shutDown() throws InterruptedException {
        clients.close();
        front.stop();
        for (MattermostNode node : nodes) {
            node.end();
        }
        postgres.stop();
    }
}
