package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
    private static final String INSTALLED = "23.01";

    /**
     * The target of each hop, then the verdicts together/rollback with Mnesia and with PostgreSQL.
     *
     * <p>25.10 looks for stored rooms in Mnesia even if they are in SQL. It therefore cannot create the test's room, which 25.08 then
     * misses. In the hops to 25.10 and 26.01, a PEP notification carries a function that the other release cannot call. 26.01 also adds a
     * field to the roster items that nodes send each other.
     *
     * <p>The other verdicts are from before the rehearsal had client sessions. Most of those hops lose PEP notifications too; see
     * contributing/product-tests.md.
     */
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
            25.10 no/yes  no/no
            26.01 no/yes  no/yes
            26.02 yes/yes yes/yes
            26.03 no/no   no/no
            26.04 yes/yes yes/yes
            26.07 yes/yes yes/yes
            """;

    private record Hop(String from, String to, String mnesia, String postgresql) {}

    @ParameterizedTest
    @ValueSource(strings = {"mnesia", "postgresql"})
    void rehearsesEveryAvailableHop(String storage, @TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        boolean sql = storage.equals("postgresql");
        List<Hop> hops = availableHops();
        assumeFalse(hops.isEmpty(), "no two consecutive releases of ejabberd are available");
        SoftAssertions softly = new SoftAssertions();
        try (PackagedCluster cluster = boot(directory, 1)) {
            if (sql) {
                EjabberdRehearsal.usePostgresql(cluster);
            }
            cluster.hosts().install("n1", "bubblewrap");
            cluster.start(Map.of());
            seed(cluster);
            for (Hop hop : hops) {
                if (!hop.from().equals(INSTALLED)) {
                    upgradeManually(cluster, hop.from());
                }
                EjabberdReleases.addToCatalogue(cluster.rota(), hop.to());
                if (hop.to().equals("24.02")) {
                    updateSchemaAutomatically(cluster);
                }
                EjabberdRehearsal rehearsal = EjabberdRehearsal.of(cluster.rota(), hop.to());
                System.out.println(storage + " " + rehearsal.report());
                softly.check(rehearsal::assertPassed);
                softly.assertThat(rehearsal.verdict("together") + "/" + rehearsal.verdict("rollback"))
                        .as("%s", rehearsal.hop())
                        .isEqualTo(sql ? hop.postgresql() : hop.mnesia());
            }
        }
        softly.assertAll();
    }

    private static List<Hop> availableHops() {
        List<Hop> hops = new ArrayList<>();
        String from = INSTALLED;
        for (String line : HOPS.lines().toList()) {
            String[] words = line.split(" +", -1);
            if ((from.equals(INSTALLED) || EjabberdReleases.has(from)) && EjabberdReleases.has(words[0])) {
                hops.add(new Hop(from, words[0], words[1], words[2]));
            }
            from = words[0];
        }
        return hops;
    }

    /** The default from 24.06 on. Without it, and without the SQL of the notes, 24.02 cannot archive messages. */
    private static void updateSchemaAutomatically(PackagedCluster cluster) throws IOException, InterruptedException {
        cluster.sh("n1", """
                file=/etc/ejabberd/ejabberd.yml
                grep -q ^update_sql_schema $file || echo 'update_sql_schema: true' >> $file""");
    }

    private static void upgradeManually(PackagedCluster cluster, String version)
            throws IOException, InterruptedException {
        if (version.equals("24.02")) {
            updateSchemaAutomatically(cluster);
        }
        cluster.sh(
                "n1",
                "systemctl stop ejabberd; " + EjabberdReleases.installation(cluster, version)
                        + "; systemctl start ejabberd");
        await().atMost(Scene.LONG)
                .until(() -> Json.text(cluster.rota().nodes().get(0), "version").startsWith(version));
        cluster.rota().awaitServing();
        cluster.rota("nodes", "accept", "chat", "--reason", "upgraded by hand").orThrow("rota nodes accept");
    }

    @Test
    void smokeTestsHoldASoftUpgradeThatLocksUsersOut(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        assumeTrue(EjabberdReleases.has("24.12") && EjabberdReleases.has("25.03"), "needs ejabberd 24.12 and 25.03");
        try (PackagedCluster cluster = boot(directory, 3)) {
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

    private static PackagedCluster boot(Path directory, int nodes) throws IOException, InterruptedException {
        PackagedCluster cluster = PackagedCluster.boot(
                directory,
                PackagedCluster.EJABBERD_23_01,
                nodes,
                recipe -> recipe.replaceAll("(?m)^(hazards|manual|evidence|notes):\n(  .*\n)+", ""));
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
