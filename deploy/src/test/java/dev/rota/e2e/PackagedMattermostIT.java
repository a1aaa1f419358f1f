package dev.rota.e2e;

import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.HELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rota.contract.version.Version;
import dev.rota.demo.Json;
import dev.rota.demo.Network;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import dev.rota.demo.mattermost.MattermostReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rehearsal, upgrade and rollback of Mattermost under real systemd, dpkg and PostgreSQL, on a host without a route out. */
@Tag("web")
class PackagedMattermostIT {
    private static final Pattern ARCHIVE =
            Pattern.compile("mattermost-(?:team-|enterprise-)?([0-9.]+)-linux-\\w+\\.tar\\.gz");
    private static final String ROLLBACK = "--rollback-of talk --accept-loss";
    private static final String PACKAGE_VERSION = "dpkg --verify mattermost; dpkg-query -W -f '${Version}' mattermost";

    @TempDir
    private Path directory;

    @Test
    void anAptInstallationIsUpgradedAndRolledBack() throws IOException, InterruptedException {
        try (Stage stage = stage(site -> MattermostReleases.build(site).subList(0, 2), true)) {
            MattermostHost host = start(stage);
            String schema = host.sh("schema");
            host.sh("""
                    setcap cap_net_bind_service=+ep $root/bin/mattermost
                    touch $root/cert.pem /shared/fault/start
                    mv $root/data /srv/data; ln -s /srv/data $root/data
                    """);
            apply(stage, "--to 11.4.2", HELD);
            assertThat(why(stage)).contains("the package would delete from /opt/mattermost: cert.pem data.");

            host.sh("rm $root/data; mv /srv/data $root/; mv $root/cert.pem $root/config/");
            retry(stage, HELD);
            assertThat(why(stage)).contains("Failed to apply database migrations");

            host.sh("mv /shared/fault/{start,login}");
            retry(stage, HELD);
            assertThat(why(stage)).contains("the login page works", "500");

            host.sh("rm /shared/fault/login");
            retry(stage, DONE);
            assertThat(host.verify("11.4.2")).isEmpty();
            assertThat(host.sh(PACKAGE_VERSION)).isEqualTo("11.4.2-0");
            assertThat(host.sh("getcap $root/bin/mattermost")).contains("cap_net_bind_service");
            assertThat(host.sh("schema")).isNotEqualTo(schema);

            // systemctl reports no failure for a unit of this type.
            host.sh("""
                    install -D -m 644 /dev/stdin /etc/systemd/system/mattermost.service.d/type.conf <<< $'[Service]\\nType=simple'
                    systemctl daemon-reload
                    touch /shared/fault/start
                    """);
            apply(stage, ROLLBACK, HELD);
            assertThat(why(stage)).contains("failed to start", "the process exited (", "Unable to start the server");

            host.sh("rm /shared/fault/start");
            retry(stage, DONE);
            assertThat(host.verify("11.3.2")).isEmpty();
            assertThat(host.sh(PACKAGE_VERSION)).isEqualTo("11.3.2-0");
            assertThat(host.sh("schema")).isEqualTo(schema);
        }
    }

    @ParameterizedTest(name = "packaged: {0}")
    @ValueSource(booleans = {false, true})
    void realReleasesAreUpgradedAndRolledBack(boolean packaged) throws IOException, InterruptedException {
        List<ReleaseFile> releases = realReleases();
        try (Stage stage = stage(site -> releases, packaged)) {
            MattermostHost host = start(stage);
            String schema = host.sh("schema");
            host.sh("create_accounts");
            assertRuns(host, host.installedVersion());

            String plan = plan(stage, "--to " + host.defaultTarget());
            assertThat(rota(stage, "rehearse " + plan, DONE)).contains("nodes work together", "nothing is missing");
            assertThat(host.sh("sql 'SELECT username FROM users'")).doesNotContain("rehearsal");

            host.sh("sql 'REVOKE CREATE ON SCHEMA public FROM pg_database_owner'");
            rota(stage, "apply --wait " + plan, HELD);
            assertThat(why(stage)).contains("mmuser lacks CREATE");

            host.sh("""
                    sql 'GRANT CREATE ON SCHEMA public TO pg_database_owner'
                    echo MM_SERVICESETTINGS_CONNECTIONSECURITY=invalid >> /etc/default/mattermost
                    """);
            retry(stage, HELD);
            assertThat(why(stage)).contains("failed to load configuration");

            host.sh("""
                    sed -i /=invalid/d /etc/default/mattermost
                    sql 'DELETE FROM sessions; UPDATE useraccesstokens SET isactive = false'
                    """);
            retry(stage, HELD);
            assertThat(why(stage)).contains("SMOKE_FAILED", "teams of the test account", "401");

            host.sh("sql 'UPDATE useraccesstokens SET isactive = true'");
            retry(stage, DONE);
            assertRuns(host, host.defaultTarget());

            host.sh("sql 'DELETE FROM users'");
            apply(stage, ROLLBACK, DONE);
            assertRuns(host, host.installedVersion());
            assertThat(host.sh("schema")).isEqualTo(schema);
        }
    }

    private static void assertRuns(MattermostHost host, String version) throws IOException, InterruptedException {
        assertThat(host.verify(version)).isEmpty();
        assertThat(host.sh("log_in")).contains("alice@example.test");
        String observed = host.sh("/usr/lib/rota/bin/rota-agent observe --config /etc/rota/agent.yaml --smoke");
        assertThat(observed).contains("teams of the test account");
        assertThat(Scene.dataVersion(observed)).isEqualTo(version.replaceFirst("\\.\\d+$", ""));
    }

    /** The two oldest archives. */
    private static List<ReleaseFile> realReleases() throws IOException {
        String archives = System.getenv().getOrDefault("ROTA_MATTERMOST_ARCHIVES", "");
        assumeFalse(archives.isEmpty(), "ROTA_MATTERMOST_ARCHIVES does not name a directory of release archives");
        try (Stream<Path> files = Files.list(Path.of(archives))) {
            List<ReleaseFile> releases = files.map(file -> ARCHIVE.matcher(String.valueOf(file.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> ReleaseFile.of(name.group(1), Path.of(archives, name.group())))
                    .sorted(Comparator.comparing(
                            release -> Version.tryParse(release.version()).orElseThrow()))
                    .limit(2)
                    .toList();
            assertThat(releases)
                    .as("files in %s that match %s", archives, ARCHIVE)
                    .hasSize(2);
            return releases;
        }
    }

    private Stage stage(MattermostHost.Archives archives, boolean packaged) throws IOException {
        Path repository = Path.of(System.getProperty("rota.repository", "..")).toRealPath();
        return new Stage(
                repository,
                directory.toRealPath(),
                site -> new MattermostHost(site, archives, packaged),
                1,
                Optional.empty(),
                1,
                Network.LOOPBACK);
    }

    private static MattermostHost start(Stage stage) throws IOException, InterruptedException {
        try {
            stage.bringUp();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        stage.rota().addReleases();
        return (MattermostHost) stage.product();
    }

    private static void apply(Stage stage, String options, int expected) throws IOException, InterruptedException {
        rota(stage, "apply --wait " + plan(stage, options), expected);
    }

    private static String plan(Stage stage, String options) throws IOException, InterruptedException {
        String plan = rota(stage, "plan talk --stable 0s --gate-every 200ms --output json " + options, DONE);
        return Json.text(Json.parse(plan), "id");
    }

    private static void retry(Stage stage, int expected) throws IOException, InterruptedException {
        rota(stage, "rollouts retry talk", DONE);
        rota(stage, "rollouts watch talk", expected);
    }

    private static String why(Stage stage) throws IOException, InterruptedException {
        return stage.rota().rota("why", "talk").output().replaceAll("\\s+", " ");
    }

    private static String rota(Stage stage, String words, int expected) throws IOException, InterruptedException {
        Outcome outcome = stage.rota().rota(words.split(" ", -1));
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(expected);
        return outcome.output();
    }
}
