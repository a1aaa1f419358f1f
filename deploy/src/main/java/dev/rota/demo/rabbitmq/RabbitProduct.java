package dev.rota.demo.rabbitmq;

import dev.rota.demo.LoadFigures;
import dev.rota.demo.Processes;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.load.amqp.AmqpFigures;
import dev.rota.load.amqp.AmqpLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A real RabbitMQ cluster, whose recipe is no built-in one but the example of the guide; quorum queues under load. */
public final class RabbitProduct implements Product {
    private static final String VERSION = "3.10.8";
    private static final int QUEUES = 4;

    private final Path recipes;
    private final Nodes nodes;
    private final Map<String, Object> extras = new LinkedHashMap<>();
    private Optional<AmqpLoad> load = Optional.empty();

    /** Plans the cluster; nothing is made yet. */
    public RabbitProduct(Site site) {
        this.recipes = site.repository().resolve("deploy/doc/examples").toAbsolutePath();
        this.nodes = new Nodes(site);
    }

    /** Versions the cluster can be upgraded to: none, Debian has one. */
    public static List<String> targets() {
        return List.of();
    }

    /** Phases it can be made to fail in: none. */
    public static List<String> phases() {
        return List.of();
    }

    @Override
    public String name() {
        return "rabbitmq";
    }

    @Override
    public Optional<Path> recipes() {
        return Optional.of(recipes);
    }

    @Override
    public String cluster() {
        return "queues";
    }

    @Override
    public List<String> nodes() {
        return nodes.all().stream().map(Node::name).toList();
    }

    @Override
    public String installedVersion() {
        return VERSION;
    }

    @Override
    public String defaultTarget() {
        return VERSION;
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        nodes.make();
    }

    @Override
    public List<ReleaseFile> releases() {
        return List.of();
    }

    @Override
    public Optional<Path> notes() {
        return Optional.empty();
    }

    @Override
    public Map<String, String> assumptions() {
        return Map.of();
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        nodes.start();
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        Node place = nodes.named(node);
        return Map.of(
                "api", place.api(),
                "authorization", Nodes.AUTHORIZATION,
                "amqp", "127.0.0.1:" + place.amqp(),
                "erlang_node", place.member(),
                "data", place.data().toString(),
                "pid", place.pidFile().toString(),
                "root", place.home().resolve("root").toString());
    }

    @Override
    public Map<String, String> agentEnvironment(String node) {
        return Map.of("PATH", nodes.path(nodes.named(node)));
    }

    @Override
    public void startLoad() throws IOException, InterruptedException {
        AmqpLoad started = new AmqpLoad(nodes.all().stream().map(Node::clients).toList(), QUEUES);
        load = Optional.of(started);
        started.start();
    }

    @Override
    public LoadFigures stopLoad() throws InterruptedException {
        AmqpFigures figures = load.orElseThrow(() -> new IllegalStateException("no load was started"))
                .stop();
        extras.put("queues", figures.queues());
        extras.put("confirmed", figures.confirmed());
        extras.put("lost", figures.lost());
        extras.put("repeated", figures.repeated());
        extras.put("reconnects", figures.reconnects());
        return new LoadFigures(
                figures.confirmed() + figures.refused(), figures.refused(), figures.lost(), figures.maxGapMs());
    }

    @Override
    public void injectFault(String phase, String node, String target) {
        throw new IllegalArgumentException("faults cannot be injected into this product");
    }

    @Override
    public void heal() {}

    @Override
    public String healCommand() {
        return "true";
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (Node node : nodes.all()) {
            String members = nodes.ask(node, "/nodes?columns=name,running");
            lines.add(node.name() + ": " + (members.isEmpty() ? "does not answer" : members));
        }
        return lines;
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        for (Node node : nodes.all()) {
            String overview = nodes.ask(node, "/overview?columns=rabbitmq_version");
            if (!overview.contains("\"" + versions.get(node.name()) + "\"")) {
                wrong.add(node.name() + ": expected version " + versions.get(node.name()) + ", found: " + overview);
            }
            String members = nodes.ask(node, "/nodes?columns=name,running");
            for (Node member : nodes.all()) {
                if (!members.contains("\"" + member.member() + "\",\"running\":true")) {
                    wrong.add(node.name() + " does not see " + member.member() + ": " + members);
                }
            }
        }
        return wrong;
    }

    @Override
    public Map<String, Object> reportExtras() {
        return Map.copyOf(extras);
    }

    @Override
    public void kill(String node) {
        Processes.handleIn(nodes.named(node).pidFile()).ifPresent(machine -> {
            machine.destroyForcibly();
            machine.onExit().join();
        });
    }

    @Override
    public void close() {
        load.ifPresent(AmqpLoad::close);
        try {
            nodes.end();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
