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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses Debian's ejabberd 23.01 to 24.12 under load, with neither release notes nor the recipe's list of hazards. */
class EjabberdRehearsalIT {
    private static final String SERVICES = "services";

    /** Sends an archived message through each node in turn, and logs every answer. No request is retried. */
    private static final String CLIENT = """
            body='{"type":"chat","from":"bob@localhost","to":"alice@localhost","subject":"","body":"hello"}'
            request() {
              exec 3<>/dev/tcp/$1/5281 || return
              printf 'POST /api/send_message HTTP/1.0\\r\\nHost: localhost\\r\\nContent-Length: %s\\r\\n\\r\\n%s' ${#body} "$body" >&3
              answer=$(timeout 60 cat <&3) && [[ $answer == 'HTTP/1.'?' 200 '*$'\\n0' ]]
            }
            until [ -e /srv/stop ]; do
              for node; do if (request $node); then echo ok; else echo "$node failed"; fi; done
              sleep 0.2
            done > /srv/answers 2>&1
            touch /srv/stopped
            """;

    @Test
    @Tag("soak")
    void findsTheChangedArchiveRecordOnMnesia(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = boot(directory, 2)) {
            EjabberdRehearsal rehearsal = rehearseUnderLoad(cluster);

            assertThat(rehearsal.hazards())
                    .singleElement()
                    .asString()
                    .startsWith("mnesia: archive_msg: ")
                    .contains("origin_id");
            assertThat(rehearsal.leftOut()).contains("Uploaded files");
            for (String node : cluster.product().nodes()) {
                assertThat(
                                new EjabberdOperator(cluster)
                                        .erlang(
                                                node,
                                                "{lists:last(mnesia:table_info(archive_msg, attributes)), dets:info(offline_msg, size)}"))
                        .isEqualTo("{type," + answers(cluster).size() + "}");
            }
        }
    }

    @Test
    @Tag("ejabberd")
    void findsOriginIdOnPostgresql(@TempDir Path directory) throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = boot(directory, 1)) {
            EjabberdRehearsal.usePostgresql(cluster);

            EjabberdRehearsal rehearsal = rehearseUnderLoad(cluster);

            assertThat(rehearsal.hazards())
                    .singleElement()
                    .asString()
                    .startsWith("postgresql ejabberd: archive.origin_id: ")
                    .contains("NOT NULL");
            assertThat(sql(cluster, "SELECT count(*) FROM information_schema.columns WHERE column_name = 'origin_id'"))
                    .isEqualTo("0");
            assertThat(sql(cluster, "SELECT count(*) FROM archive WHERE username = 'alice'"))
                    .isEqualTo(String.valueOf(answers(cluster).size()));
        }
    }

    private static PackagedCluster boot(Path directory, int nodes) throws IOException, InterruptedException {
        return PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, nodes, recipe -> {
            String edited = recipe.replaceFirst("\nhazards:\n(  .*\n)+", "\n");
            assertThat(edited).isNotEqualTo(recipe).doesNotContain("origin_id");
            return edited;
        });
    }

    private static EjabberdRehearsal rehearseUnderLoad(PackagedCluster cluster)
            throws IOException, InterruptedException, Unavailable {
        List<String> nodes = cluster.product().nodes();
        for (String node : nodes) {
            cluster.sh(node, """
                    sed -i /etc/ejabberd/ejabberd.yml -e 's/^    100: all/    100000: all/' \\
                        -e '/^listen:/a\\  - {port: 5281, module: ejabberd_http, request_handlers: {/api: mod_http_api}}' \\
                        -e '/^api_permissions:/a\\  load: {from: mod_http_api, who: {ip: 10.77.0.0/24}, what: "*"}' \\
                        -e '/^modules:/a\\  mod_mam: {default: always}'
                    """);
        }
        cluster.hosts().install("n1", "bubblewrap");
        cluster.start(Map.of());
        cluster.rota("releases", "add", "ejabberd", "24.12", "--package", "ejabberd=24.12")
                .orThrow("rota releases add");
        cluster.ejabberdctl("n1", "register", "alice", "localhost", "secret");
        EjabberdOperator operator = new EjabberdOperator(cluster);
        cluster.hosts().write(SERVICES, "/srv/client", CLIENT);
        cluster.sh(SERVICES, "systemd-run --quiet bash /srv/client $1", String.join(" ", nodes));
        operator.awaitOn(SERVICES, "test -s /srv/answers");
        int before = answers(cluster).size();

        EjabberdRehearsal rehearsal = EjabberdRehearsal.of(cluster.rota(), "24.12");

        cluster.sh(SERVICES, "touch /srv/stop");
        operator.awaitOn(SERVICES, "test -e /srv/stopped");
        rehearsal.assertPassed();
        // Skipping releases already makes the plan a full stop; it shows the hazard nevertheless.
        JsonObject planned = Json.object(cluster.rota().plan("24.12"), "rehearsal");
        assertThat(new EjabberdRehearsal(Json.object(planned, "report")).hazards())
                .isEqualTo(rehearsal.hazards());
        assertThat(answers(cluster)).hasSizeGreaterThan(before).containsOnly("ok");
        assertThat(cluster.product().verify("23.01")).isEmpty();
        assertThat(cluster.ejabberdctl("n1", "registered_users", "localhost")).isEqualTo("alice");
        assertThat(cluster.sh("n1", "pgrep -l 'bwrap|postgres' || true")).isEmpty();
        assertThat(
                        cluster.sh(
                                "n1",
                                "find /var/lib -ignore_readdir_race -name 'rota.backup*' -o -name 'ejabberd.tar.*' -o -name passwd.DAT"))
                .isIn("", "/var/lib/ejabberd/passwd.DAT");
        return rehearsal;
    }

    private static List<String> answers(PackagedCluster cluster) throws IOException, InterruptedException {
        return cluster.sh(SERVICES, "cat /srv/answers").lines().toList();
    }

    private static String sql(PackagedCluster cluster, String query) throws IOException, InterruptedException {
        return cluster.sh(SERVICES, "cd /; runuser -u ejabberd -- psql -At -c \"$1\"", query);
    }
}
