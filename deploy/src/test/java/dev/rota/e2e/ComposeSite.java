package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** A test fixture: hosts with Docker, each with a project in {@code /srv/project}. The first has the registry and the coordinator. */
final class ComposeSite implements AutoCloseable {
    static final String FIRST = "n1";
    private static final String CURRENT_COMPOSE = "5.5.1";

    private final Site site;
    private final SystemdHosts hosts;
    private final String prelude;

    /** Scripts have the functions of {@code compose/fixture.sh}, and of the product's file beside it. */
    ComposeSite(Path directory, String image, String product, String... names)
            throws IOException, InterruptedException {
        this(directory, image, product, List.of(names));
        sh("systemctl enable --now docker-registry; rota-coordinator init");
    }

    /** One host without a coordinator, with the functions of {@code compose/shapes.sh}. */
    static ComposeSite withPublicRegistries(Path directory) throws IOException, InterruptedException {
        ComposeSite site = new ComposeSite(directory, "trixie-docker", "shapes", List.of(FIRST));
        site.shareImage("bookworm-databases");
        site.sh("impersonate_registries; publish_dependencies");
        return site;
    }

    private ComposeSite(Path directory, String image, String product, List<String> names)
            throws IOException, InterruptedException {
        site = new Site(InstalledHost.REPOSITORY, directory, names.size(), new Ports(), new Processes(directory));
        hosts = new SystemdHosts(site, names);
        String files = ". /opt/rota/deploy/src/test/resources/compose/";
        prelude = files + "fixture.sh; " + (product.isEmpty() ? "" : files + product + ".sh; ")
                + "mkdir -p /srv/project; cd /srv/project\n";
        try {
            hosts.up(image, false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        for (String name : names) {
            on(name, "install_units");
        }
        if (System.getenv().getOrDefault("ROTA_DOCKER", "").equals("current")) {
            useCurrentDocker(names);
        }
    }

    /** The newest Compose of conda-forge, and the containerd image store. */
    void useCurrentDocker(List<String> names) throws IOException, InterruptedException {
        CondaEnvironment compose = new CondaEnvironment(site, "docker-compose", CURRENT_COMPOSE);
        try {
            compose.prepare();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        share(compose.prefix().resolve("bin/docker-compose"));
        for (String name : names) {
            on(name, "[ -d /var/lib/docker/containerd-root ] || use_current_docker");
            assertThat(on(name, "docker compose version")).isEqualTo(on(name, "/shared/docker-compose version"));
        }
    }

    /** One host, without a coordinator until {@link #initLocal}. */
    static ComposeSite unconfigured(Path directory, String product) throws IOException, InterruptedException {
        ComposeSite site = new ComposeSite(directory, "trixie-docker", product, List.of(FIRST));
        site.sh("systemctl enable --now docker-registry");
        return site;
    }

    /** Joins all applications, and returns the command's output. The built-in product's mirror has no notes. */
    String initLocal(String product) throws IOException, InterruptedException {
        String output = sh("rota-coordinator init --local --yes");
        sh("""
                mkdir -p /srv/rota/$1/notes
                echo 'releases: {mirror: /srv/rota, insecure_registries: ["n1:5000"]}' >> /etc/rota/coordinator.yaml
                systemctl kill --signal HUP --kill-whom main rota-coordinator
                """, product);
        awaitOn(FIRST, "journalctl -u rota-coordinator | grep reloaded && rota nodes | grep ' yes '");
        return oneLine(output);
    }

    /** Fetches a version or {@code latest}, and upgrades to it. */
    String upgrade(String cluster, String version, int exit) throws IOException, InterruptedException {
        return rota("upgrade %s --to %s --stable 0s --yes".formatted(cluster, version), exit);
    }

    /** Makes the files of another host image available as {@code /shared/tree}. */
    void shareImage(String image) throws IOException, InterruptedException {
        shareImage(hosts, image);
    }

    static void shareImage(SystemdHosts hosts, String image) throws IOException, InterruptedException {
        onMachine(
                hosts,
                "root=$(deploy/hosts/hosts.sh image \"$1\"); cp -al \"$root\" \"$0/tree\" || cp -aT \"$root\" \"$0/tree\"",
                image);
    }

    /** Makes a package of npm with its dependencies available as {@code /shared/NAME}. It is cached, and none of its scripts is run. */
    void shareFromNpm(String name, String version) throws IOException, InterruptedException {
        onMachine("""
                exec 9> "$1.lock"; flock 9
                package=${1##*/npm-}
                [ -e "$1/.complete" ] || { npm install --prefix "$1" --ignore-scripts --no-audit --no-fund "$package"; touch "$1/.complete"; }
                cp -al "$1" "$0/${package%@*}" || cp -aT "$1" "$0/${package%@*}"
                """, site.cache().resolve("npm-" + name + "@" + version).toString());
    }

    /** Copies a file or a directory to {@code /shared}. */
    void share(Path path) throws IOException, InterruptedException {
        onMachine("cp -RL \"$1\" \"$0/\"", path.toString());
    }

    private void onMachine(String script, String argument) throws IOException, InterruptedException {
        onMachine(hosts, script, argument);
    }

    private static void onMachine(SystemdHosts hosts, String script, String argument)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-ec", script, hosts.shared().toString(), argument)
                .directory(InstalledHost.REPOSITORY.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    Site site() {
        return site;
    }

    SystemdHosts hosts() {
        return hosts;
    }

    /** Runs a script that must succeed on the first host. */
    String sh(String script, String... arguments) throws IOException, InterruptedException {
        return on(FIRST, script, arguments);
    }

    String on(String host, String script, String... arguments) throws IOException, InterruptedException {
        return hosts.sh(host, prelude + script, arguments);
    }

    void awaitOn(String host, String script) {
        await().atMost(Scene.LONG).until(() -> hosts.run(host, prelude + script).exit() == 0);
    }

    /** The command that joins a host to a cluster. */
    String joinCommand(String cluster) throws IOException, InterruptedException {
        awaitOn(FIRST, "rota status");
        return sh("rota tokens create --cluster " + cluster + " 2>/dev/null");
    }

    /** Runs a join command, waits for the node's first report, and returns the command's output. */
    String join(String host, String command) throws IOException, InterruptedException {
        String output = on(host, command);
        awaitOn(FIRST, "rota nodes | grep -E ' " + host + " .* yes '");
        return output;
    }

    /** The output of a script that must fail, as one line. */
    String refused(String host, String script) throws IOException, InterruptedException {
        Processes.Outcome outcome = hosts.run(host, prelude + script);
        assertThat(outcome.exit()).as(outcome.output()).isNotZero();
        return oneLine(outcome.output());
    }

    /** The output, as one line. */
    String rota(String words, int exit) throws IOException, InterruptedException {
        Processes.Outcome outcome = hosts.run(FIRST, prelude + "rota " + words);
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
        return oneLine(outcome.output());
    }

    /** Adds an image of the site's registry as a reviewed release. */
    void add(String product, String version, String image) throws IOException, InterruptedException {
        rota("releases add %s %s --image http://n1:5000/%s".formatted(product, version, image), StandinScene.DONE);
        rota("releases review %s %s --accept".formatted(product, version), StandinScene.DONE);
    }

    /** Retries the held step, and follows the rollout. */
    String retry(String cluster, int exit) throws IOException, InterruptedException {
        rota("rollouts retry " + cluster, StandinScene.DONE);
        return rota("rollouts watch " + cluster, exit);
    }

    /** Applies a plan, and returns the output of that. */
    String apply(String options, int exit) throws IOException, InterruptedException {
        String plan = Json.text(Json.parse(sh("rota plan --stable 0s --output json " + options)), "id");
        return rota("apply --wait " + plan, exit);
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+(\\| )?", " ");
    }

    @Override
    public void close() {
        hosts.close();
    }
}
