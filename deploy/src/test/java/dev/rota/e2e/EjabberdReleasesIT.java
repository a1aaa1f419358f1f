package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consecutive {@link EjabberdReleases}, with a recipe that knows nothing about them and no release notes. */
@Tag("ejabberd")
@Timeout(3600)
class EjabberdReleasesIT {
    /** The target of each hop, then the verdicts together/rollback with Mnesia and with PostgreSQL. */
    private static final String HOPS = """
            23.04 yes/yes yes/yes
            23.10 yes/no  no/no
            24.02 no/no   no/no
            24.06 yes/yes yes/yes
            24.07 yes/yes yes/yes
            24.10 yes/yes yes/yes
            24.12 yes/yes yes/yes
            25.03 no/no   no/no
            25.04 yes/yes yes/yes
            25.07 yes/yes yes/yes
            25.08 yes/yes yes/yes
            25.10 yes/yes no/no
            26.01 yes/yes unanswered/unanswered
            26.02 yes/yes yes/yes
            26.03 no/no   no/no
            26.04 yes/yes yes/yes
            26.07 yes/yes yes/yes
            """;

    @ParameterizedTest
    @ValueSource(strings = {"mnesia", "postgresql"})
    void rehearsesEveryHop(String storage, @TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        boolean sql = storage.equals("postgresql");
        SoftAssertions softly = new SoftAssertions();
        try (PackagedCluster cluster = boot(directory, 1, "23.04")) {
            if (sql) {
                EjabberdRehearsal.usePostgresql(cluster);
            }
            cluster.hosts().install("n1", "bubblewrap");
            cluster.start(Map.of());
            seed(cluster);
            for (String[] hop : HOPS.lines()
                    .map(line -> line.split(" +", -1))
                    .takeWhile(hop -> EjabberdReleases.has(hop[0]))
                    .toList()) {
                EjabberdReleases.addToCatalogue(cluster.rota(), hop[0]);
                if (hop[0].equals("24.02")) {
                    // The default from 24.06 on. Without it, and without the SQL of the notes, 24.02 cannot archive
                    // messages.
                    cluster.sh("n1", "echo 'update_sql_schema: true' >> /etc/ejabberd/ejabberd.yml");
                }
                EjabberdRehearsal rehearsal = EjabberdRehearsal.of(cluster.rota(), hop[0]);
                System.out.println(storage + " " + rehearsal.report());
                softly.check(rehearsal::assertPassed);
                softly.assertThat(rehearsal.verdict("together") + "/" + rehearsal.verdict("rollback"))
                        .as("%s", rehearsal.hop())
                        .isEqualTo(hop[sql ? 2 : 1]);
                cluster.sh(
                        "n1",
                        "systemctl stop ejabberd; " + EjabberdReleases.installation(cluster, hop[0])
                                + "; systemctl start ejabberd");
                await().atMost(Scene.LONG)
                        .until(() -> Json.text(cluster.rota().nodes().get(0), "version")
                                .startsWith(hop[0]));
                cluster.rota().awaitServing();
                cluster.rota("nodes", "accept", "chat", "--reason", "upgraded by hand")
                        .orThrow("rota nodes accept");
            }
        }
        softly.assertAll();
    }

    @Test
    void smokeTestsHoldASoftUpgradeThatLocksUsersOut(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = boot(directory, 3, "25.03")) {
            String install = EjabberdReleases.installation(cluster, "24.12");
            for (String node : cluster.product().nodes()) {
                cluster.sh(node, install + "; systemctl stop ejabberd");
            }
            cluster.start(Map.of("test_account", "alice@localhost", "test_password", "secret"));
            seed(cluster);
            EjabberdReleases.addToCatalogue(cluster.rota(), "25.03");
            EjabberdOperator operator = new EjabberdOperator(cluster);
            JsonObject plan = cluster.rota().plan("25.03");
            assertThat(Json.text(Json.list(plan, "hops").get(0).getAsJsonObject(), "softEvidence"))
                    .isEqualTo("unproven");

            cluster.expect(Scene.HELD, cluster.apply(plan));

            assertThat(Json.text(cluster.hold(), "code")).as(cluster.why()).isEqualTo("SMOKE_FAILED");
            for (String old : List.of("n2", "n3")) {
                assertThat(operator.erlang(old, "persistent_term:get(rota_drained, false)"))
                        .isEqualTo("false");
            }
            assertThat(cluster.rota("doctor", "chat").output()).doesNotContain("No problems found");
            assertThat(cluster.why()).contains("rota rollback chat --accept-loss");
            cluster.expect(Scene.REFUSED, cluster.rota("rollback", "chat", "--yes"));
            assertThat(Json.text(cluster.rollout(), "state")).isEqualTo("held");
            cluster.expect(Scene.DONE, cluster.rota("rollback", "chat", "--accept-loss", "--yes"));
            operator.assertIntact("24.12");
            assertThat(cluster.rota("doctor", "chat").orThrow("rota doctor")).doesNotContain("smoke test");
        }
    }

    private static PackagedCluster boot(Path directory, int nodes, String needed)
            throws IOException, InterruptedException {
        assertThat(EjabberdReleases.packages(needed)).isNotEmpty();
        PackagedCluster cluster = PackagedCluster.boot(
                directory,
                PackagedCluster.EJABBERD_23_01,
                nodes,
                recipe -> recipe.replaceAll("(?m)^(hazards|evidence|notes):\n(  .*\n)+", ""));
        for (String node : cluster.product().nodes()) {
            cluster.sh(node, "sed -i '/^modules:/a\\  mod_mam: {default: always}' /etc/ejabberd/ejabberd.yml");
        }
        return cluster;
    }

    private static void seed(PackagedCluster cluster) throws IOException, InterruptedException {
        new EjabberdOperator(cluster).seed();
        cluster.ejabberdctl("n1", "add_rosteritem", "alice", "localhost", "bob", "localhost", "Bob", "Team", "both");
        cluster.ejabberdctl("n1", "create_room", "team", "conference.localhost", "localhost");
        cluster.ejabberdctl("n1", "change_room_option", "team", "conference.localhost", "persistent", "true");
    }
}
