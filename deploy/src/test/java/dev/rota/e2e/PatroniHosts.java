package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A test fixture: three hosts that each run Debian's Patroni and etcd from enabled units, and a fourth for a writer and the coordinator.
 */
final class PatroniHosts implements AutoCloseable {
    static final String IMAGE = "bookworm-patroni";
    static final List<String> NODES = List.of("n1", "n2", "n3");
    static final String CLIENT = "c1";

    private final SystemdHosts hosts;

    PatroniHosts(Path directory) throws IOException {
        Site site = new Site(
                Path.of(System.getProperty("rota.repository")), directory, 3, new Ports(), new Processes(directory));
        hosts = new SystemdHosts(site, List.of("n1", "n2", "n3", CLIENT));
    }

    SystemdHosts hosts() {
        return hosts;
    }

    /**
     * Boots the hosts, starts both clusters with n1 as Patroni's leader, and starts the writer.
     *
     * @param bare whether the hosts lack Java and Rota, so that the test can install Rota's package
     */
    void start(boolean bare) throws IOException, InterruptedException, Unavailable {
        if (bare) {
            hosts.upBare(IMAGE);
        } else {
            hosts.up(IMAGE, false);
        }
        Files.copy(
                Path.of(System.getProperty("rota.repository"), "deploy/src/test/resources/patroni/fixture.sh"),
                hosts.shared().resolve("patroni.sh"));
        for (String node : NODES) {
            sh(node, "start_etcd");
        }
        sh("n1", "systemctl start etcd; start_patroni");
        await("n1 leads", "sql 'SELECT 1'");
        sh("n2", "start_patroni");
        sh("n3", "start_patroni");
        await(
                "two replicas stream",
                "[ $(sql \"SELECT count(*) FROM pg_stat_replication WHERE application_name LIKE 'pg-%' AND state = 'streaming'\") = 2 ]");
        sh(CLIENT, "start_writer");
    }

    /** Starts the coordinator, and joins the nodes as the cluster db, with agents that survive a reboot. */
    void startRota() throws IOException, InterruptedException {
        sh(CLIENT, "start_coordinator");
        await("the coordinator answers", "rota nodes");
        for (String node : NODES) {
            String join = sh(CLIENT, "rota tokens create --cluster db 2>/dev/null");
            sh(
                    node,
                    ". /opt/rota/deploy/src/test/resources/hosts/rota.sh; install_units; " + join
                            + " --recipe patroni");
        }
        await("all nodes serve", "[ $(rota nodes -o json | grep -c '\"serving\": true') = 3 ]");
    }

    /** Runs a script that may call the functions of {@code patroni/fixture.sh}. */
    String sh(String host, String script) throws IOException, InterruptedException {
        return hosts.sh(host, ". /shared/patroni.sh; " + script);
    }

    /** Runs a command of Rota on the client's host, asserts its exit code, and returns its output as one line. */
    String rota(int exit, String arguments) throws IOException, InterruptedException {
        Processes.Outcome outcome = hosts.run(CLIENT, "rota " + arguments);
        assertThat(outcome.exit())
                .as("rota %s: %s", arguments, outcome.output())
                .isEqualTo(exit);
        return outcome.output().replaceAll("\\s+", " ");
    }

    /** Waits until a script succeeds on the client's host. */
    void await(String what, String script) throws IOException, InterruptedException {
        Until.holds(
                what,
                Scene.LONG,
                () -> hosts.run(CLIENT, ". /shared/patroni.sh; " + script).exit() == 0);
    }

    /** The host of Patroni's leader. */
    String leader() throws IOException, InterruptedException {
        return sh(CLIENT, "psql -XAtc '\\echo :HOST'");
    }

    /** Asserts that the writer still succeeds, and that every member has every write that was acknowledged so far. */
    void assertNoWriteLost() throws IOException, InterruptedException {
        await("another write", "[ $(wc -l < /srv/acknowledged) -gt " + sh(CLIENT, "wc -l < /srv/acknowledged") + " ]");
        List<String[]> writes = sh(CLIENT, "cat /srv/acknowledged")
                .lines()
                .map(line -> line.split(" ", -1))
                .toList();
        String position = sh(CLIENT, "sql 'SELECT pg_current_wal_lsn()'");
        for (String node : NODES) {
            await(
                    node + " has replayed the writes",
                    "[ $(sql_at %s \"SELECT NOT pg_is_in_recovery() OR pg_last_wal_replay_lsn() >= '%s'\") = t ]"
                            .formatted(node, position));
            Set<String> stored = new HashSet<>(sh(CLIENT, "sql_at " + node + " 'SELECT id FROM writes'")
                    .lines()
                    .toList());
            assertThat(writes.stream().map(write -> write[0]).filter(id -> !stored.contains(id)))
                    .as("acknowledged writes that %s lacks", node)
                    .isEmpty();
        }
        double pause = IntStream.range(1, writes.size())
                .mapToDouble(i -> Double.parseDouble(writes.get(i)[1]) - Double.parseDouble(writes.get(i - 1)[1]))
                .max()
                .orElseThrow();
        System.out.printf("Patroni: %d acknowledged writes, none lost; longest pause %.1f s%n", writes.size(), pause);
    }

    @Override
    public void close() {
        hosts.close();
    }
}
