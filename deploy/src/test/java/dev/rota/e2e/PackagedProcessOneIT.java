package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ProcessOne's package and installer layouts, made from Debian's binaries by {@code deploy/hosts/images/bookworm-processone.sh}. */
@Tag("ejabberd")
class PackagedProcessOneIT {
    @ParameterizedTest(name = "{0}")
    @CsvSource({"deb, dpkg --install", "run, sh"})
    void upgradesAndRollsBackWithoutParameters(String format, String installCommand, @TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, "bookworm-processone", 2)) {
            for (String node : cluster.product().nodes()) {
                cluster.sh(node, installCommand + " /" + artifact("23.01", format));
                cluster.sh(node, "systemctl stop ejabberd; echo '# local change' >> /opt/ejabberd/conf/ejabberd.yml");
            }
            cluster.start(Map.of());
            cluster.ejabberdctl("n1", "register", "alice", "localhost", "secret");
            cluster.ejabberdctl("n1", "send_message", "chat", "bob@localhost", "alice@localhost", "", "hello");
            // The installer leaves the old release in place. The package removes it, and no repository has it.
            for (String version : format.equals("deb") ? List.of("23.01", "23.04") : List.of("23.04")) {
                Path file = cluster.hosts().image().resolve(artifact(version, format));
                cluster.rota("releases", "add", "ejabberd", version, "--file", file.toString())
                        .orThrow("rota releases add");
            }
            cluster.importNotes();

            cluster.apply(cluster.rota().plan("23.04", "--stable", "0s")).orThrow("the upgrade");

            JsonObject upgrade = cluster.rota().rollout();
            assertThat(Json.text(upgrade, "mode")).isEqualTo("soft");
            assertIntact(cluster, "23.04");

            String rollback = cluster.rota(
                            "plan",
                            "chat",
                            "--rollback-of",
                            Json.text(upgrade, "id"),
                            "--stable",
                            "0s",
                            "--output",
                            "json")
                    .orThrow("rota plan");
            cluster.apply(Json.parse(rollback)).orThrow("the rollback");

            assertIntact(cluster, "23.01");
        }
    }

    private static String artifact(String version, String format) {
        return "srv/processone/ejabberd-" + version + "." + format;
    }

    private static void assertIntact(PackagedCluster cluster, String version) throws IOException, InterruptedException {
        assertThat(cluster.product().verify(version)).isEmpty();
        for (String node : cluster.product().nodes()) {
            assertThat(cluster.ejabberdctl(node, "registered_users", "localhost"))
                    .isEqualTo("alice");
            assertThat(cluster.ejabberdctl(node, "get_offline_count", "alice", "localhost"))
                    .isEqualTo("1");
            assertThat(cluster.sh(node, "cat /opt/ejabberd/conf/ejabberd.yml")).endsWith("# local change");
            assertThat(cluster.sh(node, "stat -c '%a %U:%G' /opt/ejabberd-$1/lib/epam-*/priv/bin/epam", version))
                    .isEqualTo("4750 root:ejabberd");
        }
    }
}
