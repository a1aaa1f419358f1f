package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A test fixture: one systemd host for a coordinator, an agent and the cluster {@code shop}. The product is a daemon that the agent
 * starts, so it lives in the agent's cgroup.
 */
final class InstalledHost implements AutoCloseable {
    static final Path REPOSITORY =
            Path.of(System.getProperty("rota.repository", "..")).toAbsolutePath();
    static final String UNITS = "rota-coordinator rota-agent";

    private static final String HOST = "a";
    private static final String ENVIRONMENT = "export ROTA_COORDINATOR=127.0.0.1:7443 PATH=$PATH:/opt/rota/bin\n";

    /** The backup is large enough for a worker process. A test can put scripts around it, in {@code /srv/hooks}. */
    private static final String RECIPE = """
            format: 1
            recipe: shop
            clustered: false
            version:
              detect: {run: [cat, /srv/shop/current/version], capture: '(?<version>[0-9.]+)'}
            path: {rule: direct}
            installed: /srv/shop/current
            health: [{run: ["true"]}]
            gate: {stable: 0s, retry: 20s}
            phases:
              stage: {do: [{fetch: artifact}, {unpack: {from: "${artifact.file}", to: "/srv/shop/${release.version}"}}]}
              stop: {do: [{run: ["true"]}]}
              install: {do: [{link: {path: /srv/shop/current, to: "/srv/shop/${release.version}"}}]}
              start: {do: [{service: {start: [sleep, infinity], pid: /srv/product.pid, log: /srv/product.log}}]}
              verify:
                do:
                  - run: [sh, /srv/hook, first]
                  - archive: {paths: [/srv/data], to: /srv/data.tar.zst}
                  - run: [sh, /srv/hook, second]
            """;

    /** Records its process id, waits for the test's script and runs it. */
    private static final String HOOK = """
            set -e
            [ -d /srv/hooks ] || exit 0
            echo $$ >> "/srv/hooks/$1.pid"
            until [ -e "/srv/hooks/$1" ]; do sleep 0.1; done
            . "/srv/hooks/$1"
            """;

    private final SystemdHosts hosts;

    private InstalledHost(Path directory) throws IOException {
        hosts = new SystemdHosts(
                new Site(REPOSITORY, directory, 1, new Ports(), new Processes(directory)), List.of(HOST));
    }

    /** Boots a host without Java. Skips the test if this machine cannot run hosts. */
    static InstalledHost bare(Path directory, String image) throws IOException, InterruptedException {
        InstalledHost host = new InstalledHost(directory);
        try {
            host.hosts.upBare(image);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        assertThat(host.sh("command -v java rota || :; ls /opt")).isEmpty();
        return host;
    }

    /** Boots a host that has Java, but no Rota. */
    static InstalledHost withJava(Path directory) throws IOException, InterruptedException {
        InstalledHost host = new InstalledHost(directory);
        try {
            host.hosts.up("bookworm", false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        host.sh("rm /usr/lib/rota/bin /usr/local/bin/rota*; umount /opt/rota");
        return host;
    }

    /** Runs a bash script that must succeed, and returns its trimmed output. */
    String sh(String script, String... arguments) throws IOException, InterruptedException {
        return hosts.sh(HOST, ENVIRONMENT + script, arguments);
    }

    void await(String script) throws IOException, InterruptedException {
        try {
            Until.holds(
                    script,
                    Duration.ofMinutes(1),
                    () -> hosts.run(HOST, ENVIRONMENT + script).exit() == 0);
        } catch (IOException e) {
            throw new AssertionError(sh("journalctl --no-pager -n 60"), e);
        }
    }

    /** Returns the file's path on the host. */
    String share(Path file) throws IOException {
        return RotaPackages.share(hosts, file);
    }

    /** The host's {@code /shared}, on this machine. */
    Path shared() {
        return hosts.shared();
    }

    /** Writes the certificates and configuration files as root, with commands that every version of Rota has. */
    void configure() throws IOException, InterruptedException {
        hosts.write(HOST, "/etc/rota/recipes/shop.yaml", RECIPE);
        hosts.write(HOST, "/srv/hook", HOOK);
        sh("""
                mkdir -p /srv/data /srv/shop/1.0
                echo 1.0 > /srv/shop/1.0/version
                ln -s 1.0 /srv/shop/current
                echo 1.1 > /srv/version
                tar -czf /srv/shop.tar.gz -C /srv version
                head -c 3M /dev/urandom > /srv/data/file
                export ROTA_JAVA_OPTS=-XX:TieredStopAtLevel=1
                rota-coordinator init --data /var/lib/rota --name c1 --address 127.0.0.1
                rota-coordinator issue agent n1 --data /var/lib/rota --out /etc/rota/n1
                rota-coordinator issue operator ops --role admin --data /var/lib/rota --out ~/.config/rota/identity
                cat > /etc/rota/coordinator.yaml << END
                name: c1
                data: /var/lib/rota
                listen: 127.0.0.1:7443
                recipes: /etc/rota/recipes
                clusters: {shop: {recipe: shop, nodes: [{name: n1}]}}
                END
                cat > /etc/rota/agent.yaml << END
                node: n1
                coordinators: ["127.0.0.1:7443"]
                tls: {ca: n1/ca.pem, cert: n1/cert.pem, key: n1/key.pem}
                recipe: shop
                recipes: /etc/rota/recipes
                END
                """);
    }

    /** Waits for the agent to connect, and starts an upgrade of the product to 1.1. */
    void startUpgrade() throws IOException, InterruptedException {
        await("sleep 0.3; grep -qs 'connected to .*, term' /var/lib/rota-agent/log/*");
        sh("rota releases add shop 1.1 --file /srv/shop.tar.gz");
        sh("rota apply \"$1\"", Json.text(Json.parse(sh("rota plan shop --to 1.1 --output json")), "id"));
    }

    /** Lets the waiting hook of that name run this script. */
    void release(String hook, String script) throws IOException, InterruptedException {
        sh("printf %s \"$2\" > /srv/hooks/new; mv /srv/hooks/new \"/srv/hooks/$1\"", hook, script);
    }

    void assertUpgraded() throws IOException, InterruptedException {
        await("rota status");
        sh("timeout 60 rota rollouts watch shop");
        assertThat(sh("cat /srv/shop/current/version")).isEqualTo("1.1");
        assertRuns("/srv/product.pid");
    }

    /** The file names one process, which is still alive. */
    void assertRuns(String pidFile) throws IOException, InterruptedException {
        assertThat(sh("ps -o state= -p \"$(cat \"$1\")\"", pidFile)).as(pidFile).matches("[RSD]");
    }

    /** With {@code -Xshare:on}, a JVM refuses an archive that does not match its jars. */
    void assertUsesClassData() throws IOException, InterruptedException {
        for (String program : List.of("rota", "rota-agent", "rota-coordinator")) {
            assertThat(sh("ROTA_JAVA_OPTS='-Xshare:on -Xlog:class+load' $1 --version | grep -F ' dev.rota.'", program))
                    .as(program)
                    .containsPattern("app\\.(Main|RotaAgent) source: shared objects file");
        }
    }

    @Override
    public void close() {
        hosts.close();
    }
}
