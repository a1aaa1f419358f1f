package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A test fixture: three hosts with Debian's Redis 7.0, its Sentinel and an agent. n1 is the primary, and also runs the coordinator. */
final class RedisHosts implements AutoCloseable {
    static final List<String> NODES = List.of("n1", "n2", "n3");

    private final SystemdHosts hosts;

    RedisHosts(Path directory) throws IOException {
        Site site = new Site(
                Path.of(System.getProperty("rota.repository")), directory, 1, new Ports(), new Processes(directory));
        hosts = new SystemdHosts(site, NODES);
    }

    /** Returns when all nodes serve. Skips the test if this machine cannot run hosts. */
    void start() throws IOException, InterruptedException {
        try {
            hosts.up("trixie-redis", false);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        for (String node : NODES) {
            sh(node, "set_up bookworm");
        }
        sh("n1", "start_coordinator");
        await("n1", "rota status");
        for (String node : NODES) {
            await(node, "formed");
            assertThat(sh(node, sh("n1", "rota tokens create 2>/dev/null") + "; start_agent"))
                    .contains("Found redis 7.0.15");
        }
        awaitServing();
    }

    void awaitServing() throws IOException, InterruptedException {
        await("n1", "[ $(rota nodes --output json | grep -c '\"serving\": true') = 3 ]");
    }

    void await(String host, String condition) throws IOException, InterruptedException {
        Until.holds(
                condition, Scene.LONG, () -> hosts.run(host, script(condition)).exit() == 0);
    }

    /** Runs commands that may call the functions of {@code redis/fixture.sh}. */
    String sh(String host, String commands) throws IOException, InterruptedException {
        return hosts.sh(host, script(commands));
    }

    /** Runs a command of Rota, asserts its exit code, and returns its output as one line. */
    String rota(int exit, String arguments) throws IOException, InterruptedException {
        Processes.Outcome outcome = hosts.run("n1", "rota " + arguments);
        assertThat(outcome.exit())
                .as("rota %s: %s", arguments, outcome.output())
                .isEqualTo(exit);
        return outcome.output().replaceAll("\\s+", " ");
    }

    /** Asserts that every server has every acknowledged write. The writer must have stopped. */
    void assertNoWriteLost() throws IOException, InterruptedException {
        assertThat(Files.readAllLines(hosts.shared().resolve("acknowledged"))).hasSizeGreaterThan(1000);
        for (String node : NODES) {
            assertThat(sh(node, "lost")).as("writes missing on " + node).isEqualTo("0");
        }
    }

    private static String script(String commands) {
        return ". /opt/rota/deploy/src/test/resources/redis/fixture.sh; " + commands;
    }

    @Override
    public void close() {
        hosts.close();
    }
}
