package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes are upgraded from 23.01 to 24.12 and rolled back with default settings, while a client of each registers accounts. */
@Tag("ejabberd")
class EjabberdKeptWritesIT {
    private static final String API = """
            sed -i /etc/ejabberd/ejabberd.yml \\
              -e '/^listen:/a\\  - {port: 5281, module: ejabberd_http, request_handlers: {/api: mod_http_api}}' \\
              -e '/^api_permissions:/a\\  writer: {from: mod_http_api, who: {ip: 127.0.0.0/8}, what: "*"}'
            """;

    /** It keeps its connection, which a closed listener does not end, and so knows which release has acknowledged a write. */
    private static final String WRITER = """
            trap '' PIPE
            call() {
              printf 'POST /api/%s HTTP/1.1\\r\\nHost: localhost\\r\\nContent-Length: %d\\r\\n\\r\\n%s' "$1" "${#2}" "$2" >&3 &&
                read -r -t 10 _ status _ <&3 || return
              while read -r -t 10 name value <&3 && [ -n "$value" ]; do
                [ "${name,,}" != content-length: ] || length=${value%$'\\r'}
              done
              read -r -t 10 -N "$length" body <&3 && [ "$status" = 200 ]
            }
            number=0
            while [ "$SECONDS" -lt 1200 ] && [ ! -e /shared/enough ]; do
              if exec 3<>/dev/tcp/127.0.0.1/5281 && call status '{}' && [[ $body =~ ejabberd\\ ([0-9]+) ]]; then
                release=${BASH_REMATCH[1]}
                while [ "$SECONDS" -lt 1200 ] && [ ! -e /shared/enough ] && user=$HOSTNAME-$((++number)) &&
                  call register "{\\"user\\":\\"$user\\",\\"host\\":\\"localhost\\",\\"password\\":\\"secret\\"}"; do
                  echo "$user $release ${EPOCHREALTIME/./}" >>"/shared/$HOSTNAME.acknowledged"
                  sleep 0.1
                done
              fi
              sleep 0.2
            done
            """;

    private record Write(String user, boolean byOldRelease, Instant at) {}

    @ParameterizedTest
    @ValueSource(strings = {"mnesia", "postgresql"})
    void onlyWritesOfTheNewReleaseFromBeforeTheRollbackAreLost(String storage, @TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = PackagedCluster.boot(directory, PackagedCluster.EJABBERD_23_01, 3)) {
            List<String> nodes = cluster.product().nodes();
            for (String node : nodes) {
                cluster.sh(node, API);
            }
            if (storage.equals("postgresql")) {
                cluster.product().usePostgresql();
            }
            cluster.start(Map.of());
            cluster.addReleases();
            Files.writeString(cluster.hosts().shared().resolve("writer"), WRITER);
            for (String node : nodes) {
                cluster.sh(node, "systemd-run --unit writer --property StandardError=null bash /shared/writer");
            }

            cluster.apply(cluster.rota().plan("24.12")).orThrow("the upgrade");
            cluster.confirming(cluster.rota("rollback", "chat", "--yes", "--accept-loss"))
                    .orThrow("the rollback");
            Files.createFile(cluster.hosts().shared().resolve("enough"));

            cluster.assertRuns("23.01");
            List<Write> writes = acknowledged(cluster);
            List<Write> ofNewRelease =
                    writes.stream().filter(write -> !write.byOldRelease()).toList();
            assertThat(ofNewRelease).isNotEmpty().hasSizeLessThan(writes.size());
            for (String node : nodes) {
                assertThat(missing(cluster, node, writes))
                        .as("lost on %s", node)
                        .isEqualTo(ofNewRelease);
            }
            JsonObject rollback = cluster.rollout();
            Instant closed = drains(rollback, "finishedAt")
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            assertThat(ofNewRelease).allMatch(write -> write.at().isBefore(closed));

            if (storage.equals("mnesia")) {
                JsonObject copy = Json.objects(rollback, "replaced").get(0);
                cluster.rota("nodes", "merge-data", Json.text(copy, "node"), Json.text(copy, "copy"))
                        .orThrow("the merge");
                assertThat(missing(cluster, "n1", writes)).isEmpty();
            }

            Instant begun =
                    drains(rollback, "startedAt").min(Comparator.naturalOrder()).orElseThrow();
            System.out.printf(
                    "%s: %d writes, %d of them to 24.12, the last %d ms after the rollback began to close the service%n",
                    storage,
                    writes.size(),
                    ofNewRelease.size(),
                    ofNewRelease.stream()
                                    .mapToLong(write -> write.at().toEpochMilli())
                                    .max()
                                    .orElseThrow()
                            - begun.toEpochMilli());
        }
    }

    private static Stream<Instant> drains(JsonObject rollout, String field) {
        return Json.objects(rollout, "nodes").stream()
                .flatMap(node -> Json.objects(node, "steps").stream())
                .filter(step -> Json.text(step, "phase").equals("drain"))
                .map(step -> Instant.parse(Json.text(step, field)));
    }

    private static List<Write> acknowledged(PackagedCluster cluster) throws IOException {
        List<Write> writes = new ArrayList<>();
        for (String node : cluster.product().nodes()) {
            for (String line : Files.readAllLines(cluster.hosts().shared().resolve(node + ".acknowledged"))) {
                String[] words = line.split(" ", -1);
                writes.add(new Write(
                        words[0], words[1].equals("23"), Instant.ofEpochMilli(Long.parseLong(words[2]) / 1000)));
            }
        }
        return writes;
    }

    private static List<Write> missing(PackagedCluster cluster, String node, List<Write> writes)
            throws IOException, InterruptedException {
        Set<String> users = cluster.ejabberdctl(node, "registered_users", "localhost")
                .lines()
                .collect(Collectors.toSet());
        return writes.stream().filter(write -> !users.contains(write.user())).toList();
    }
}
