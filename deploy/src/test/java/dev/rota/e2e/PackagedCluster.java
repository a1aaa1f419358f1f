package dev.rota.e2e;

import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import dev.rota.demo.RecipeSource;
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
final class PackagedCluster extends Scene<PackagedEjabberd> {
    static final String EJABBERD_23_01 = "bookworm-ejabberd";
    static final String EJABBERD_26_07 = "trixie-ejabberd";

    private PackagedCluster(Path directory, int nodes, Optional<Path> recipes) throws IOException {
        super(
                directory,
                site -> new PackagedEjabberd(site, new PackagedSetup("23.01", false, false), false),
                nodes,
                recipes,
                1);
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
        product().parameters(parameters);
        product().startNodes();
        rota().prepare();
        rota().start();
    }

    /** Restarts one agent with other recipe parameters. It may not have reconnected when this returns. */
    void restartAgent(String node, Map<String, String> parameters) throws IOException {
        product().parameters(parameters);
        rota().startAgent(node);
    }

    /** Adds Debian's 23.04 and 24.12 to the catalogue, with the release notes. */
    void addReleases() throws IOException, InterruptedException {
        rota().addReleases();
        importNotes();
    }

    void importNotes() throws IOException, InterruptedException {
        rota().importNotes();
    }

    /** Runs a bash script that must succeed, and returns its trimmed output. */
    String sh(String host, String script, String... arguments) throws IOException, InterruptedException {
        return hosts().sh(host, script, arguments);
    }

    /** Runs an ejabberdctl command that must succeed, and returns its trimmed output. */
    String ejabberdctl(String node, String... arguments) throws IOException, InterruptedException {
        return product()
                .control(node, arguments)
                .orThrow(node + ": ejabberdctl " + String.join(" ", arguments))
                .strip();
    }

    /** Applies a plan and confirms its manual steps. Returns when the rollout has ended or is held for another reason. */
    Processes.Outcome apply(JsonObject plan) throws IOException, InterruptedException {
        return confirming(rota("apply", Json.text(plan, "id"), "--wait"));
    }

    SystemdHosts hosts() {
        return product().systemdHosts().orElseThrow();
    }
}
