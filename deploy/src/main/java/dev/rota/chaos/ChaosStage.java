package dev.rota.chaos;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.rota.demo.Json;
import dev.rota.demo.Points;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import dev.rota.demo.ejabberd.EjabberdProduct;
import dev.rota.demo.ejabberd.Node;
import dev.rota.demo.ejabberd.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A coordinator, three agents and a cluster of three ejabberd nodes, which can be reset to its initial state. */
final class ChaosStage extends Stage {
    private static final int NODES = 3;
    private static final Duration MENDED_WITHIN = Duration.ofSeconds(30);

    private final Points points;
    private final Lies lies;
    private final Stranger stranger;
    private Estate estate;
    private boolean used;

    ChaosStage(Path repository, Path directory) throws IOException {
        this(
                repository,
                directory,
                new Points(repository, directory, "ejabberd", "${erlang_node}", Deadlines::shorten));
    }

    private ChaosStage(Path repository, Path directory, Points points) throws IOException {
        super(repository, directory, "ejabberd", NODES, Optional.of(points.recipes()));
        this.points = points;
        this.lies = new Lies(directory.resolve("lies"));
        product().parameters(node -> Map.of("ctl", lies.make(node).toString()));
        this.stranger = new Stranger(nodes(), product().installedVersion());
        this.estate = new Estate(nodes());
    }

    /** Also adds the releases and their notes. */
    @Override
    public void bringUp() throws IOException, InterruptedException, Unavailable {
        Disks.mount(nodes().all());
        super.bringUp();
        ReleaseFile installed = release(product().installedVersion());
        rota().addRelease(installed).orThrow("rota releases add " + installed.version());
        addTarget(product().defaultTarget());
        rota().importNotes();
    }

    /** Adds the target with the artifact of a version, its own or another one. */
    private void addTarget(String artifactOf) throws IOException, InterruptedException {
        ReleaseFile target = release(product().defaultTarget());
        rota().addRelease(ReleaseFile.of(target.version(), release(artifactOf).artifact()))
                .orThrow("rota releases add " + target.version());
    }

    /** Replaces the target in the catalogue, using the artifact of the given version. Returns the commands for the report. */
    List<String> exchange(String artifactOf) throws IOException, InterruptedException {
        String target = product().defaultTarget();
        rota().rota("releases", "remove", "ejabberd", target).orThrow("rota releases remove");
        addTarget(artifactOf);
        return List.of(
                "rota releases remove ejabberd " + target, "rota releases add ejabberd " + target + " --file ...");
    }

    private ReleaseFile release(String version) {
        return product().releases().stream()
                .filter(r -> r.version().equals(version))
                .findFirst()
                .orElseThrow();
    }

    /** Resets the cluster: all members present, no data, the first release, every agent connected and no active rollout. */
    void fresh() throws IOException, InterruptedException {
        if (!used) {
            used = true;
            return;
        }
        lies.tellTruth(nodes().all());
        estate = new Estate(nodes());
        for (Node node : nodes().all()) {
            Disks.empty(node);
            startAgent(node);
        }
        if (!activeRollout().isEmpty()) {
            rota().rota("rollouts", "abort", product().cluster()).orThrow("rota rollouts abort");
        }
        for (Node node : nodes().all()) {
            Nodes.kill(node);
        }
        stranger.end();
        for (Node node : nodes().all()) {
            wipe(node);
            Path current = node.root().resolve("current");
            Files.deleteIfExists(current);
            Files.createSymbolicLink(current, node.release(product().installedVersion()));
        }
        product().balancer().restart(nodes().all());
        nodes().form();
        rota().awaitServing();
        String cluster = product().cluster();
        // The manual restore is drift, and contradicts the data record. The doctor exits with 7 for both until it is
        // accepted.
        Outcome repaired = rota().rota("doctor", cluster, "--fix", "--wait");
        if (!repaired.output().contains("DRIFT") && !repaired.output().contains("DATA_UN")) {
            repaired.orThrow("rota doctor --fix");
        }
        rota().rota("nodes", "accept", cluster, "--restored", "--reason", "restored manually")
                .orThrow("rota nodes accept");
    }

    private String activeRollout() throws IOException, InterruptedException {
        return Json.text(Json.objects(rota().query("status"), "clusters").get(0), "activeRollout");
    }

    @Override
    public EjabberdProduct product() {
        return (EjabberdProduct) super.product();
    }

    Nodes nodes() {
        return product().places();
    }

    Node node(String name) {
        return nodes().named(name);
    }

    Points points() {
        return points;
    }

    Lies lies() {
        return lies;
    }

    /** A node that Rota does not manage. */
    Stranger stranger() {
        return stranger;
    }

    /** The user data that must survive the upgrade. */
    Estate estate() {
        return estate;
    }

    /** Starts a node's agent if it does not run. */
    void startAgent(Node node) throws IOException {
        if (!rota().agentRuns(node.name())) {
            rota().startAgent(node.name());
        }
    }

    /** Starts a node that does not run, and waits until it answers. */
    void start(Node node) throws IOException, InterruptedException {
        command(node, "start");
        nodes().awaitAnswer(node);
    }

    /** Runs a node's own ejabberdctl, which must succeed. */
    Outcome command(Node node, String... words) throws IOException, InterruptedException {
        Outcome outcome = nodes().control(node, words);
        outcome.orThrow("ejabberdctl " + String.join(" ", words) + " on " + node.name());
        return outcome;
    }

    /** Deletes the database of a stopped node. */
    static void wipe(Node node) throws IOException {
        MoreFiles.deleteDirectoryContents(node.spool(), RecursiveDeleteOption.ALLOW_INSECURE);
    }

    /** Applies the documented repair for a node whose data has diverged: wipe it, then rejoin. */
    void rejoin(Node node, Node through) throws IOException, InterruptedException {
        product().balancer().order("maint", node);
        if (!nodes().members(through).contains(node.member())) {
            Nodes.kill(node);
            start(node);
        }
        Until.holds(
                node.name() + " is connected",
                MENDED_WITHIN,
                () -> nodes().members(through).contains(node.member()));
        command(through, "leave_cluster", node.member());
        Until.holds(node.name() + " has left", MENDED_WITHIN, () -> !Nodes.runs(node));
        wipe(node);
        start(node);
        command(node, "join_cluster", through.member());
        Until.holds(node.name() + " is a member again", MENDED_WITHIN, () -> {
            for (Node each : nodes().all()) {
                if (nodes().members(each).size() != NODES) {
                    return false;
                }
            }
            return true;
        });
        for (Node each : nodes().all()) {
            command(each, "clear_cache");
        }
        product().balancer().order("ready", node);
    }

    @Override
    public synchronized void close() {
        stranger.end();
        super.close();
        try {
            Disks.unmount(nodes().all());
        } catch (IOException e) {
            System.err.println("chaos: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
