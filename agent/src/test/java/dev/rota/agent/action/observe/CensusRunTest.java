package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.rota.agent.action.Bench;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CensusRunTest {
    @Test
    void runsTheQueriesThatApplyAndIgnoresTheirWarnings(@TempDir Path directory) throws InterruptedException {
        Bench bench = new Bench(directory, """
                  check: {do: [{run: ["true"]}]}
                census:
                  - run: [sh, -c, 'echo users=3; echo deprecated >&2']
                  - {title: elsewhere, when: {node.name: n2}, run: ["false"]}
                  - {title: broken, run: [sh, -c, 'echo "rights=#hunter$$"; echo "no $(echo connection)" >&2; exit 1']}
                """);
        ExecutorService pool = Executors.newCachedThreadPool();
        CensusRun.Result result = new CensusRun(bench.context, pool).await();
        pool.shutdown();

        assertThat(result.found())
                .containsEntry("product", Census.parse("users=3"))
                .doesNotContainKey("elsewhere");
        assertThat(result.failures()).containsOnlyKeys("broken");
        assertThat(result.failures().get("broken")).contains("no connection");
    }

    @Test
    void readsLinesAsScriptsWriteThemAndKeepsDefinitionsOnTheNode() throws IOException {
        Census census = CensusRun.read(
                "\uFEFFusers = 3\r\n\r\n  node, versioned: port\t80 \n!passive\nrights=#on >hunter2\ncn=a,dc=b=7\n");

        String rights = census.stream()
                .filter(CensusItem::defined)
                .findAny()
                .orElseThrow()
                .value();
        assertThat(census.text().lines())
                .containsExactly("!passive", "cn=a,dc=b=7", "node,versioned: port 80", "rights=" + rights, "users=3");
        assertThat(rights).matches("#[0-9a-f]{4}");
        assertThat(Census.parse(census.text())).isEqualTo(census);
    }

    @ParameterizedTest
    @ValueSource(strings = {"users=", "users=-1", "users=1.5e+06", "=3", "node:"})
    void aCountThatIsNoWholeNumberFailsTheQuery(String line) {
        assertThatIOException()
                .isThrownBy(() -> CensusRun.read("tables=2\n" + line))
                .withMessageContaining(line);
    }

    @ParameterizedTest
    @CsvSource({"400,900,false", "900,499,false", "900,400,true", "2000,1500,false", "2000,0,true"})
    void aKindWithTooManyItemsIsComparedByItsNumber(int before, int after, boolean lost) throws IOException {
        Census now = queues(after);

        assertThat(now.items()).containsKey("user app").hasSizeLessThanOrEqualTo(500);
        assertThat(queues(before).stream()
                        .anyMatch(item -> now.loss(item, false).isPresent()))
                .isEqualTo(lost);
    }

    private static Census queues(int count) throws IOException {
        return CensusRun.bounded(CensusRun.read(
                IntStream.range(0, count).mapToObj(n -> "queue q" + n + "\n").collect(Collectors.joining())
                        + "user app"));
    }

    @Test
    void theHostRequiresOnlyWhatShouldOutlastATurn() {
        String units = """
                Id=ssh.service
                WantedBy=multi-user.target
                UnitFileState=enabled

                Id=etcd.service
                WantedBy=
                UnitFileState=disabled

                Id=user@1000.service
                UnitFileState=static

                Id=fwupd.service
                BusName=org.freedesktop.fwupd
                UnitFileState=disabled

                Id=backup.service
                TriggeredBy=backup.timer
                UnitFileState=enabled
                """;
        String listeners = """
                LISTEN 0      128         10.0.0.9:22    0.0.0.0:* ino:5 sk:5 cgroup:/system.slice/run-r1.scope <->
                LISTEN 0      128          0.0.0.0:22    0.0.0.0:* ino:1 sk:1 cgroup:/system.slice/ssh.service <->
                LISTEN 0      128             [::]:2379     [::]:* uid:9 ino:2 sk:2 cgroup:/system.slice/etcd.service v6only:1 <->
                LISTEN 0      128          0.0.0.0:41234 0.0.0.0:* ino:3 sk:3 cgroup:/system.slice/etcd.service <->
                LISTEN 0      128        127.0.0.1:6010  0.0.0.0:* ino:4 sk:4 cgroup:/user.slice/user-0.slice/session-1.scope <->
                """;
        String mounts = """
                20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
                21 20 0:5 / /proc rw - proc proc rw
                22 20 0:40 / /srv/data rw shared:2 - nfs4 files:/data rw
                23 20 0:41 / /mnt/lazy rw - autofs systemd-1 rw
                24 23 0:42 / /mnt/lazy rw - nfs4 files:/lazy rw
                25 20 8:1 /x /var/lib/docker/volumes/v/_data rw - ext4 /dev/sda1 rw
                """;

        assertThat(HostCensus.of(units, listeners, mounts).text().lines())
                .containsExactly(
                        "node: mount /",
                        "node: mount /srv/data",
                        "node: port 22",
                        "node: port 2379",
                        "node,volatile: port 6010",
                        "node,disabled: service etcd.service",
                        "node: service ssh.service");
    }
}
