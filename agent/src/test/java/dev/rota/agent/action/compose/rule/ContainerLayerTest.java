package dev.rota.agent.action.compose.rule;

import static dev.rota.agent.action.compose.rule.ContainerLayer.Verdict.DATA;
import static dev.rota.agent.action.compose.rule.ContainerLayer.Verdict.DISPENSABLE;
import static dev.rota.agent.action.compose.rule.ContainerLayer.Verdict.GENERATED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.compose.model.LayerChange;
import dev.rota.agent.action.compose.model.LayerFile;
import dev.rota.agent.action.compose.rule.ContainerLayer.EmptyMounts;
import dev.rota.agent.action.compose.rule.ContainerLayer.Verdict;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times are seconds since the container's creation. */
class ContainerLayerTest {
    private static final int DAY = 86_400;
    private static final StartUps FIRST_RUN = new StartUps(at(0), at(1), Instant.EPOCH, List.of());
    private static final StartUps RESTARTED = new StartUps(at(0), at(DAY + 1), at(DAY), List.of());

    private static Instant at(int second) {
        return Instant.parse("2026-06-01T00:00:00Z").plusSeconds(second);
    }

    private static Verdict judge(StartUps startUps, String path, int written) {
        return judge(startUps, new LayerFile(Path.of(path), true, 10, at(written), at(written), false));
    }

    private static Verdict judge(StartUps startUps, LayerFile file) {
        return new ContainerLayer(startUps, EmptyMounts.NONE).judge(file);
    }

    @Test
    void aStartEndsWhenTheContainerIsSeenToServe() {
        assertThat(judge(FIRST_RUN, "/app/config.js", 40)).isEqualTo(GENERATED);
        assertThat(judge(FIRST_RUN, "/app/a.pdf", 200)).isEqualTo(DATA);

        StartUps quick = new StartUps(at(0), at(1), Instant.EPOCH, List.of(new StartUps.Run(at(1), at(3))));
        assertThat(judge(quick, "/app/a.pdf", 40)).isEqualTo(DATA);
        StartUps slow = new StartUps(at(0), at(1), Instant.EPOCH, List.of(new StartUps.Run(at(1), at(600))));
        assertThat(judge(slow, "/app/assets.css", 500)).isEqualTo(GENERATED);
    }

    @Test
    void whatAnEarlierRunWroteIsDataUnlessItsFirstStartDid() {
        assertThat(judge(RESTARTED, "/app/a.pdf", 3600)).isEqualTo(DATA);
        assertThat(judge(RESTARTED, "/app/saved-at-exit.json", DAY)).isEqualTo(DATA);
        assertThat(judge(RESTARTED, "/etc/nginx/conf.d/default.conf", 30)).isEqualTo(GENERATED);
        assertThat(judge(RESTARTED, "/app/config.js", DAY + 2)).isEqualTo(GENERATED);
        assertThat(judge(new StartUps(at(0), at(41), at(40), List.of()), "/app/a.pdf", 20))
                .isEqualTo(DATA);
    }

    @Test
    void aDatabaseIsDataUnlessItIsAsTheImageShipsIt() {
        Path shipped = Path.of("/app/store");
        assertThat(judge(RESTARTED, new LayerFile(shipped, false, 4096, at(DAY + 2), at(DAY + 2), true)))
                .isEqualTo(DATA);
        assertThat(judge(RESTARTED, new LayerFile(shipped, false, 4096, at(-DAY), at(DAY + 2), true)))
                .as("only its owner has changed")
                .isEqualTo(DISPENSABLE);
        assertThat(judge(FIRST_RUN, "/var/lib/grafana/grafana.db", 2)).isEqualTo(DATA);
        assertThat(judge(FIRST_RUN, "/etc/aliases.db", 2)).isEqualTo(GENERATED);
    }

    @Test
    void aFileWithItsOriginalTimeCountsByItsArrival() {
        Path path = Path.of("/app/photo.jpg");
        assertThat(judge(FIRST_RUN, new LayerFile(path, true, 10, at(-DAY), at(3600), false)))
                .isEqualTo(DATA);
        assertThat(judge(FIRST_RUN, new LayerFile(path, true, 10, at(-DAY), at(2), false)))
                .isEqualTo(GENERATED);
    }

    @Test
    void anEmptyMountMakesTheStartsFilesInADataDirectoryData() {
        ContainerLayer layer = new ContainerLayer(FIRST_RUN, EmptyMounts.SOME);
        assertThat(layer.judge(new LayerFile(Path.of("/datastore/watches.json"), true, 10, at(2), at(2), false)))
                .isEqualTo(DATA);
        assertThat(layer.judge(new LayerFile(Path.of("/app/config.js"), true, 10, at(2), at(2), false)))
                .isEqualTo(GENERATED);
    }

    @ParameterizedTest
    @CsvSource({
        "/tmp/app.db, NONE, DATA",
        "/tmp/kafka-logs/orders-0/00000000000000000000.log, NONE, DATA",
        "/var/log/app/audit.sqlite, NONE, DATA",
        "/tmp/uploads/report.pdf, NONE, GENERATED",
        "/var/cache/ntfy/cache.db, SOME, DATA",
        "/var/cache/man/index.db, NONE, GENERATED",
        "/app/logs/20260601.log, ALL, GENERATED",
        "/app/storage/logs/access.log.2.gz, ALL, GENERATED",
        "/srv/share/Cargo.lock, NONE, GENERATED",
        "/data/logs/dive.txt, NONE, GENERATED",
        "/data/logs/dive.txt, SOME, DATA",
        "/data/flight.log, ALL, DATA",
        "/uploads/cache/geocaches.gpx, ALL, DATA"
    })
    void theNameOfADirectoryGivesNoDataUp(Path path, EmptyMounts emptyMounts, Verdict verdict) {
        assertThat(ContainerLayer.isDispensable(path)).isFalse();
        assertThat(new ContainerLayer(FIRST_RUN, emptyMounts)
                        .judge(new LayerFile(path, true, 10, at(DAY), at(DAY), false)))
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/tmp/puppeteer_dev_chrome_profile-x/first_party_sets.db",
                "/var/cache/nginx/1/ab",
                "/var/run/nginx.pid",
                "/root/.cache/index.sqlite",
                "/root/.npm/_cacache/index",
                "/app/__pycache__/main.cpython-313.pyc",
                "/root/.pki/nssdb/cert9.db",
                "/var/lib/rpm/rpmdb.sqlite",
                "/var/log/syslog",
                "/root/.ash_history"
            })
    void somePathsAreNeverData(String path) {
        assertThat(ContainerLayer.isDispensable(Path.of(path))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/data/dump.rdb",
                "/db/000003.log",
                "/blog/catalog",
                "/app/templates/a",
                "/app/geocache/a",
                "/srv/run/a"
            })
    void similarPathsMayBe(String path) {
        assertThat(ContainerLayer.isDispensable(Path.of(path))).isFalse();
    }

    @Test
    void noNameHidesAChange() {
        assertThat(LayerChange.SEPARATOR
                        .splitAsStream("C /up\nA /up/two\nlines\nA /up/" + (char) 0xFFFD + "\n")
                        .map(LayerChange::parse))
                .containsExactly(
                        new LayerChange(LayerChange.Kind.CHANGED, Path.of("/up")),
                        new LayerChange(LayerChange.Kind.ADDED, Path.of("/up/two\nlines")),
                        new LayerChange(LayerChange.Kind.UNREADABLE, Path.of("/up")));
    }
}
