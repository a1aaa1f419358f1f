package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades two nodes on PostgreSQL from 23.10 to 24.02, which adds {@code archive.origin_id}. The releases are Debian's 23.01 and 24.12,
 * relabelled by {@code deploy/hosts/ejabberd-relabel.sh}.
 */
class PackagedSqlIT {
    private static final String SERVICES = "services";
    private static final String ORIGIN_ID_DEFAULT =
            "SELECT coalesce(column_default, 'none') FROM information_schema.columns WHERE column_name = 'origin_id'";

    private PackagedCluster cluster;

    @BeforeEach
    void install(@TempDir Path directory) throws IOException, InterruptedException {
        cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 2);
        cluster.sh(SERVICES, "/opt/rota/deploy/hosts/ejabberd-relabel.sh");
        for (String node : cluster.product().nodes()) {
            cluster.sh(node, "echo 'deb [trusted=yes] file:/shared/23.10 ./' >> /etc/apt/sources.list; apt-get update");
            cluster.hosts().install(node, "ejabberd=23.10-1");
            cluster.sh(
                    node,
                    "systemctl stop ejabberd; sed -i '/^modules:/a\\  mod_mam: {default: always}' /etc/ejabberd/ejabberd.yml");
        }
        cluster.product().usePostgresql();
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Tag("ejabberd")
    void byDefaultTheUpgradeIsAFullStopAndItsRollbackRestoresTheDump()
            throws IOException, InterruptedException, Unavailable {
        cluster.start(Map.of());
        addReleaseAndData();
        sql("INSERT INTO archive (username, timestamp, peer, bare_peer, xml) SELECT 'carol', n, 'bob', 'bob',"
                + " repeat(md5(n::text), 9) FROM generate_series(1, 20000) n");
        String before = schema();

        cluster.apply(cluster.rota().plan("24.02", "--stable", "0s")).orThrow("the upgrade");

        assertUpgraded("full-stop");
        List<String> kept = new ArrayList<>();
        for (String node : cluster.product().nodes()) {
            cluster.sh(node, "find /var/lib/rota-agent -name '*.bulk-*' -o -path '*private/messages' -o -name .precopy")
                    .lines()
                    .forEach(kept::add);
        }
        assertThat(kept).singleElement().asString().contains("ejabberd.tar.zst.bulk-");
        assertRollbackRestores(before);
        assertThat(sql("SELECT count(*) FROM archive WHERE username = 'carol'")).isEqualTo("20000");

        cluster.sh(SERVICES, "systemctl stop 'postgresql@*'");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(cluster.rota("why", "n1").output())
                        .contains("the postgresql database of localhost does not answer"));
    }

    @Test
    @Tag("ejabberd")
    void whenRotaAppliesTheSqlTheUpgradeIsSoftAndTheOldNodeKeepsArchiving()
            throws IOException, InterruptedException, Unavailable {
        String before = pauseAfterTheCanary();

        assertThat(cluster.product().verify(Map.of("n1", "24.02", "n2", "23.10")))
                .isEmpty();
        assertThat(sql(ORIGIN_ID_DEFAULT)).isEqualTo("''::text");
        assertArchives("n2", "old", 6);
        assertArchives("n1", "new", 6);

        cluster.rota("rollouts", "resume", "chat").orThrow("rota rollouts resume");
        awaitRollout("succeeded");

        assertUpgraded("soft");
        assertThat(sql("SELECT state FROM rota_applied").lines()).containsExactly("done", "done", "done");
        assertRollbackRestores(before);
    }

    @Test
    @Tag("ejabberd")
    void aNodeThatAptUpgradesDuringThePauseIsNoticedAndEachStatementRunsOnce()
            throws IOException, InterruptedException, Unavailable {
        pauseAfterTheCanary();
        cluster.sh(
                "n2",
                "DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends -o Dpkg::Options::=--force-confold install /shared/24.02/*.deb");
        await().atMost(Scene.LONG)
                .untilAsserted(
                        () -> assertThat(cluster.ejabberdctl("n2", "status")).contains("24.02"));
        String process = cluster.sh("n2", "systemctl show -P InvocationID ejabberd");

        cluster.rota("rollouts", "resume", "chat").orThrow("rota rollouts resume");
        awaitRollout("held");
        assertThat(Json.text(cluster.hold(), "code")).isEqualTo("VERSION_WRONG");
        PrintedAdvice advice = new PrintedAdvice(cluster::rota, "chat");
        advice.abort();
        List<String> leftToTheOperator = advice.followDoctor().values().stream()
                .flatMap(String::lines)
                .filter(line -> line.contains("ALTER TABLE"))
                .map(line -> line.substring(line.indexOf("ALTER TABLE")))
                .toList();
        assertThat(leftToTheOperator).hasSize(1);
        sql(leftToTheOperator.get(0));
        advice.run("upgrade chat --to 24.02 --if-needed");

        cluster.assertRuns("24.02");
        assertThat(cluster.sh("n2", "systemctl show -P InvocationID ejabberd")).isEqualTo(process);
        assertThat(sql("SELECT state FROM rota_applied").lines()).containsExactly("done", "done");
        assertThat(sql(ORIGIN_ID_DEFAULT)).isEqualTo("none");
        assertThat(sql("SELECT txt FROM archive WHERE username = 'alice'")).isEqualTo("before");
        assertArchives("n2", "after", 1);
        cluster.rota("doctor", "chat").orThrow("rota doctor");
    }

    /** Begins a soft upgrade in which Rota applies the SQL, and returns the earlier schema. */
    private String pauseAfterTheCanary() throws IOException, InterruptedException, Unavailable {
        for (String node : cluster.product().nodes()) {
            cluster.sh(node, "echo 'update_sql_schema: false' >> /etc/ejabberd/ejabberd.yml");
        }
        cluster.start(Map.of("apply_sql", "yes"));
        addReleaseAndData();
        String before = schema();

        JsonObject plan = cluster.rota().plan("24.02", "--stable", "0s", "--canary", "n1", "--pause-after", "canary");
        cluster.rota("apply", Json.text(plan, "id")).orThrow("rota apply");
        awaitRollout("paused");
        return before;
    }

    private void addReleaseAndData() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("releases", "add", "ejabberd", "24.02"));
        try (Stream<Path> files = Files.list(cluster.hosts().shared().resolve("24.02"))) {
            files.forEach(file -> command.addAll(List.of("--file", file.toString())));
        }
        cluster.rota(command.toArray(String[]::new)).orThrow("rota releases add");
        cluster.importNotes();
        cluster.ejabberdctl("n1", "register", "alice", "localhost", "secret");
        assertArchives("n1", "before", 1);
    }

    /** Confirms manual steps until the rollout stops for another reason, which must be this state. */
    private void awaitRollout(String state) {
        JsonObject stopped = await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(3))
                .until(
                        this::confirmedRollout,
                        rollout -> !Json.text(rollout, "state").equals("running"));
        assertThat(Json.text(stopped, "state")).as("%s", stopped.get("hold")).isEqualTo(state);
    }

    private JsonObject confirmedRollout() throws IOException, InterruptedException {
        JsonObject rollout = cluster.rota().rollout();
        if (!Json.text(Json.object(rollout, "hold"), "code").equals("MANUAL_STEP")) {
            return rollout;
        }
        cluster.rota("rollouts", "confirm", "chat", "--all").orThrow("rota rollouts confirm");
        return confirmedRollout();
    }

    private void assertUpgraded(String mode) throws IOException, InterruptedException {
        assertThat(Json.text(cluster.rota().rollout(), "mode")).isEqualTo(mode);
        assertThat(cluster.product().verify("24.02")).isEmpty();
        assertThat(sql(ORIGIN_ID_DEFAULT)).isEqualTo("none");
        assertArchives("n2", "after", 1);
        List<String> backedUp = new ArrayList<>();
        for (String node : cluster.product().nodes()) {
            cluster.sh(node, """
                    for archive in $(find /var/lib/rota-agent -name ejabberd.tar.zst); do
                      to=$(mktemp -d)
                      rota-agent try /opt/rota/deploy/doc/examples/files.yaml --phase restore --yes --set archive="$archive" --set directory="$to"
                      find "$to"
                    done
                    """).lines().forEach(backedUp::add);
        }
        assertThat(backedUp).filteredOn(file -> file.endsWith(".dump")).hasSize(1);
    }

    private void assertRollbackRestores(String schema) throws IOException, InterruptedException {
        String upgrade = Json.text(cluster.rota().rollout(), "id");
        String plan = cluster.rota(
                        "plan", "chat", "--rollback-of", upgrade, "--accept-loss", "--stable", "0s", "--output", "json")
                .orThrow("rota plan");
        cluster.apply(Json.parse(plan)).orThrow("the rollback");

        assertThat(cluster.product().verify("23.10")).isEmpty();
        assertThat(schema()).isEqualTo(schema);
        assertThat(sql("SELECT txt FROM archive WHERE username = 'alice'")).isEqualTo("before");
        assertArchives("n2", "restored", 1);
    }

    private void assertArchives(String node, String body, int count) throws IOException, InterruptedException {
        for (int i = 0; i < count; i++) {
            cluster.ejabberdctl(node, "send_message", "chat", "bob@localhost", "alice@localhost", "", body);
        }
        assertThat(sql("SELECT id FROM archive WHERE username = 'alice' AND txt = '" + body + "'")
                        .lines())
                .hasSize(count);
    }

    /** Without psql's commands, which hold a random key. */
    private String schema() throws IOException, InterruptedException {
        return cluster.sh(SERVICES, "cd /; runuser -u ejabberd -- pg_dump --schema-only | grep -v '^[\\]'");
    }

    private String sql(String query) throws IOException, InterruptedException {
        return cluster.sh(SERVICES, "cd /; runuser -u ejabberd -- psql -At -c \"$1\"", query);
    }
}
