package dev.rota.e2e;

import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.HELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real servers in {@code ROTA_SEAFILE_ARCHIVES}, installed as Seafile's manual says, from {@code rota-agent join} to a rollback. The
 * only parameter is the token of the test account.
 */
@Tag("web")
class SeafileRealIT {
    private static final String HOST = "n1";
    private static final String PACKAGE = "seafile-server";
    private static final String BEFORE = "before.bin";
    private static final String LATER = "later.bin";

    private SystemdHosts hosts;

    @BeforeEach
    void describeHost(@TempDir Path directory) throws IOException {
        hosts = new SystemdHosts(
                new Site(InstalledHost.REPOSITORY, directory, 1, new Ports(), new Processes(directory)), List.of(HOST));
    }

    @AfterEach
    void removeHost() {
        hosts.close();
    }

    @Test
    void from11To12WithUnits() throws IOException, InterruptedException {
        Path from = SeafileArchives.find(PACKAGE, 11);
        Path to = SeafileArchives.find(PACKAGE, 12);
        join(from, to, "with_units");
        String schema = sh("schema");
        String plan = plan("--to " + SeafileArchives.version(to));
        assertThat(rota("rehearse " + plan, DONE)).contains("RepoInfo.type");
        assertThat(sh("schema")).isEqualTo(schema);

        rota("apply --wait " + plan, HELD);
        rota("rollouts confirm files m1", DONE);
        rota("rollouts watch files", DONE);
        sh("systemctl is-active seafile; systemctl is-active seahub; upload " + LATER);
        assertServes(to, BEFORE, LATER);
        assertThat(sh("schema")).isNotEqualTo(schema);

        rota("apply --wait " + plan("--rollback-of files --accept-loss"), DONE);
        assertServes(from, BEFORE);
        assertThat(sh("schema")).isEqualTo(schema);
        sh("systemctl is-active seafile; systemctl is-active seahub; upload " + LATER);
        assertServes(from, BEFORE, LATER);
        assertThat(sh("grep -rlF \"$password\" /var/lib/rota /var/lib/rota-agent/log || :"))
                .isEmpty();

        sh("mysql seahub_db -e 'DELETE FROM api2_token'");
        assertThat(hosts.run(HOST, "rota doctor").output()).contains("SMOKE_FAILED", "401");
    }

    @Test
    void aMaintenanceReleaseWithoutUnits() throws IOException, InterruptedException {
        List<Path> archives = SeafileArchives.findAll(PACKAGE, 12);
        assumeTrue(archives.size() > 1, "ROTA_SEAFILE_ARCHIVES needs two releases of 12");
        Path from = archives.get(0);
        Path to = archives.get(archives.size() - 1);
        join(from, to, "with_scripts");
        String plan = plan("--to " + SeafileArchives.version(to));
        assertThat(rota("rehearse " + plan, DONE))
                .contains("nodes work together", "no row was rewritten", "nothing is missing");

        rota("apply --wait " + plan, DONE);
        sh("upload " + LATER);
        assertServes(to, BEFORE, LATER);

        rota("apply --wait " + plan("--rollback-of files"), DONE);
        assertServes(from, BEFORE, LATER);
    }

    private void join(Path from, Path to, String start) throws IOException, InterruptedException {
        Path libraries = from.resolveSibling("python-libraries.tar.gz");
        assumeTrue(Files.exists(libraries), "there is no " + libraries);
        Path deb = RotaPackages.deb();
        try {
            hosts.upBare("bookworm-seafile");
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        share(InstalledHost.REPOSITORY.resolve("deploy/src/test/resources/seafile/fixture.sh"));
        sh(String.join(" ", "set_up", share(from), share(libraries), start, "; upload", BEFORE));
        sh("dpkg --install " + share(deb) + "; rota-coordinator init");
        String installed = SeafileArchives.version(from);
        assertThat(sh(sh("rota tokens create --cluster files 2>/dev/null") + " --no-test-account"))
                .contains("Found seafile " + installed);
        sh("echo 'parameters: {test_token: {file: /srv/token}}' >>/etc/rota/agent.yaml; systemctl restart rota-agent");
        for (Path archive : List.of(from, to)) {
            rota("releases add seafile " + SeafileArchives.version(archive) + " --file " + share(archive), DONE);
        }
        rota("releases review seafile " + SeafileArchives.version(to) + " --from " + installed + " --accept", DONE);
        await().atMost(Scene.LONG).until(() -> sh("rota nodes").contains(installed));
        assertServes(from, BEFORE);
    }

    private void assertServes(Path archive, String... files) throws IOException, InterruptedException {
        assertThat(Json.text(Json.parse(sh("api server-info/")), "version"))
                .isEqualTo(SeafileArchives.version(archive));
        assertThat(sh("intact_files").lines()).containsExactlyInAnyOrder(files);
        assertThat(rota("doctor", DONE)).doesNotContain("warning");
    }

    private String share(Path file) throws IOException {
        return RotaPackages.share(hosts, file);
    }

    private String plan(String options) throws IOException, InterruptedException {
        return Json.text(Json.parse(sh("rota plan files --stable 0s --output json " + options)), "id");
    }

    /** The output, as one line. */
    private String rota(String words, int exit) throws IOException, InterruptedException {
        Processes.Outcome outcome = hosts.run(HOST, "rota " + words);
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
        return outcome.output().replaceAll("\\s+(\\| )?", " ");
    }

    private String sh(String script) throws IOException, InterruptedException {
        return hosts.sh(HOST, ". /shared/fixture.sh; " + script);
    }
}
