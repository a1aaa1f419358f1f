package dev.rota.demo.rabbitmq;

import dev.rota.demo.LoadFigures;
import dev.rota.demo.Processes;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.Tools;
import dev.rota.load.amqp.AmqpFigures;
import dev.rota.load.amqp.AmqpLoad;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A real RabbitMQ cluster with quorum queues under load. */
public final class RabbitProduct implements Product {
    private static final int QUEUES = 4;
    public static final List<String> TARGETS = List.of(TarballDistribution.TARGET);

    private final Distribution distribution;
    private final Nodes nodes;
    private final Map<String, Object> extras = new LinkedHashMap<>();
    private List<ReleaseFile> releases = List.of();
    private Optional<AmqpLoad> load = Optional.empty();

    private RabbitProduct(Site site, Distribution distribution) {
        this.distribution = distribution;
        this.nodes = new Nodes(site, distribution);
    }

    /** Describes a cluster of 3.12 that the built-in recipe can upgrade to 3.13. */
    public static RabbitProduct fromTarballs(Site site) {
        return fromTarballs(site, TarballDistribution.INSTALLED, TarballDistribution.TARGET);
    }

    /** Describes a cluster with other releases from conda-forge. */
    public static RabbitProduct fromTarballs(Site site, String installed, String target) {
        return new RabbitProduct(site, new TarballDistribution(site, installed, target));
    }

    /** Describes a cluster of Debian's release, which the guide's recipe can restart. */
    public static RabbitProduct fromDebian(Site site) {
        return new RabbitProduct(site, new DebianDistribution(site));
    }

    /** The stable feature flags that are not enabled. */
    public List<String> disabledFlags() throws InterruptedException {
        return nodes.disabledFlags(nodes.all().get(0));
    }

    /** The address for a node's AMQP clients. */
    public InetSocketAddress clients(String node) {
        return nodes.named(node).clients();
    }

    /** The base address of a node's management API. */
    public String api(String node) {
        return nodes.named(node).api();
    }

    @Override
    public String name() {
        return "rabbitmq";
    }

    @Override
    public Optional<Path> recipes() {
        return distribution.recipes();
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
        return distribution.version();
    }

    @Override
    public String defaultTarget() {
        return TarballDistribution.TARGET;
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        releases = distribution.fetch();
        nodes.make();
    }

    @Override
    public List<ReleaseFile> releases() {
        return releases;
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        nodes.start();
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return distribution.agentParameters(nodes.named(node));
    }

    @Override
    public Map<String, String> agentEnvironment(String node) {
        return Tools.path(nodes.named(node).bin());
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
        extras.put("disabledFeatureFlags", disabledFlags().size());
        return new LoadFigures(
                figures.confirmed() + figures.refused(), figures.refused(), figures.lost(), figures.maxGapMs());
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
        Processes.handleIn(nodes.named(node).pidFile()).ifPresent(Processes::killNow);
    }

    @Override
    public void shutDown() throws InterruptedException {
        load.ifPresent(AmqpLoad::close);
        nodes.end();
    }
}
