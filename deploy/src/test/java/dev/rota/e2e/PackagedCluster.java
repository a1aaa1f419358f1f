package dev.rota.e2e;

import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
import dev.rota.demo.Following;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Network;
import dev.rota.demo.Processes;
import dev.rota.demo.RecipeSource;
import dev.rota.demo.Stage;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.ejabberd.PackagedEjabberd;
import dev.rota.demo.ejabberd.PackagedSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A test fixture: stock ejabberd on the systemd hosts {@code n1}, {@code n2}, ..., a spare host {@code services}, a coordinator with the
 * cluster {@code chat}, and root agents. There is no load and no balancer.
 */
final class PackagedCluster implements AutoCloseable {
    static final String EJABBERD_23_01 = "bookworm-ejabberd";
    static final String EJABBERD_26_07 = "trixie-ejabberd";

    private final Stage stage;
    private final PackagedEjabberd product;

    private PackagedCluster(Path directory, int nodes, Optional<Path> recipes) throws IOException {
        PackagedSetup setup = new PackagedSetup("23.01", false, false);
        stage = new Stage(
                repository(),
                directory.toRealPath(),
                site -> new PackagedEjabberd(site, setup, false),
                nodes,
                recipes,
                1,
                Network.LOOPBACK);
        product = (PackagedEjabberd) stage.product();
    }

    /** Boots the hosts with ejabberd stopped, so that a test can configure it. Skips the test if this machine cannot run hosts. */
    static PackagedCluster boot(Path directory, String image, int nodes) throws IOException, InterruptedException {
        return boot(new PackagedCluster(directory, nodes, Optional.empty()), image);
    }

    /** The same, with an edited copy of the built-in recipe for the coordinator and the agents. */
    static PackagedCluster boot(Path directory, String image, int nodes, UnaryOperator<String> edit)
            throws IOException, InterruptedException {
        Path recipes = Files.createDirectories(directory.toRealPath().resolve("recipes"));
        String recipe = edit.apply(RecipeSource.read(repository(), "ejabberd"));
        Files.writeString(recipes.resolve("ejabberd.yaml"), recipe);
        PackagedCluster cluster = boot(new PackagedCluster(directory, nodes, Optional.of(recipes)), image);
        Files.writeString(cluster.hosts().shared().resolve("ejabberd.yaml"), recipe);
        for (String node : cluster.product().nodes()) {
            cluster.sh(node, "install -D -m 644 -t \"$1\" /shared/ejabberd.yaml", recipes.toString());
        }
        return cluster;
    }

    static Path repository() throws IOException {
        return Path.of(System.getProperty("rota.repository", "..")).toRealPath();
    }

    private static PackagedCluster boot(PackagedCluster cluster, String image)
            throws IOException, InterruptedException {
        try {
            cluster.hosts().up(image, false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        return cluster;
    }

    /** Starts and joins the nodes, starts Rota with these recipe parameters, and waits until it sees every node serve. */
    void start(Map<String, String> parameters) throws IOException, InterruptedException, Unavailable {
        product.parameters(parameters);
        product.startNodes();
        stage.rota().prepare();
        stage.rota().start();
    }

    /** Restarts one agent with other recipe parameters. It may not have reconnected when this returns. */
    void restartAgent(String node, Map<String, String> parameters) throws IOException {
        product.parameters(parameters);
        stage.rota().startAgent(node);
    }

    /** Adds Debian's 23.04 and 24.12 to the catalogue, with the release notes. */
    void addReleases() throws IOException, InterruptedException {
        stage.rota().addReleases();
        importNotes();
    }

    void importNotes() throws IOException, InterruptedException {
        rota("releases", "import", "ejabberd", product.notes().orElseThrow().toString())
                .orThrow("rota releases import");
    }

    /** Runs a bash script that must succeed, and returns its trimmed output. */
    String sh(String host, String script, String... arguments) throws IOException, InterruptedException {
        return hosts().sh(host, script, arguments);
    }

    /** Runs an ejabberdctl command that must succeed, and returns its trimmed output. */
    String ejabberdctl(String node, String... arguments) throws IOException, InterruptedException {
        return product.control(node, arguments)
                .orThrow(node + ": ejabberdctl " + String.join(" ", arguments))
                .strip();
    }

    Processes.Outcome rota(String... arguments) throws IOException, InterruptedException {
        return stage.rota().rota(arguments);
    }

    /** Applies a plan and confirms its manual steps. Returns when the rollout has ended or is held for another reason. */
    Processes.Outcome apply(JsonObject plan) throws IOException, InterruptedException {
        Processes.Outcome outcome = rota("apply", Json.text(plan, "id"), "--wait");
        while (outcome.exit() == Following.HELD
                && Json.text(Json.object(stage.rota().rollout(), "hold"), "code")
                        .equals("MANUAL_STEP")) {
            rota("rollouts", "confirm", product.cluster(), "--all").orThrow("rota rollouts confirm");
            outcome = rota("rollouts", "watch", product.cluster());
        }
        return outcome;
    }

    SystemdHosts hosts() {
        return product.systemdHosts().orElseThrow();
    }

    Installation installation() {
        return stage.rota();
    }

    PackagedEjabberd product() {
        return product;
    }

    @Override
    public void close() {
        stage.close();
    }
}
