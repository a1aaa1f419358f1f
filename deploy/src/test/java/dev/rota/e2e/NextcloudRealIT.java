package dev.rota.e2e;

import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.HELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real releases in {@code ROTA_NEXTCLOUD_ARCHIVES} behind PHP-FPM, from {@code rota-agent join} to a rollback. No file is written
 * for Rota, and only the test account needs parameters.
 */
@Tag("web")
class NextcloudRealIT {
    private static final String HOST = "n1";
    private static final String FILE = "dav M%C3%BCller.txt";
    private static final String KEPT = "kept=old kept";
    private static final String LONGER = "longer=a new text that is much longer than the old";
    private static final String SAME_SIZE = "same-size=new same-size";

    private Site site;
    private SystemdHosts hosts;
    private NextcloudReleases releases;
    private String installed;
    private String target;

    @BeforeEach
    void findReleases(@TempDir Path directory) throws IOException {
        site = new Site(InstalledHost.REPOSITORY, directory, 1, new Ports(), new Processes(directory));
        hosts = new SystemdHosts(site, List.of(HOST));
        releases = NextcloudReleases.find();
        installed = releases.installed();
        target = releases.target();
    }

    @AfterEach
    void removeHost() {
        hosts.close();
    }

    @Test
    void nginxAndPostgresql() throws IOException, InterruptedException {
        join("nginx_with_postgresql", "test_account Bearer");
        String layout = sh("layout");
        String plan = plan("--to " + target);
        assertThat(rota("plan cloud --to " + target, DONE))
                .contains("configure nginx", "storage of the test account")
                .doesNotContain("the login page");
        rota("rehearse " + plan, DONE);

        rota("apply --wait " + plan, HELD);
        rota("rollouts confirm cloud m1", DONE);
        rota("rollouts watch cloud", DONE);
        assertRuns(target);

        rollBack();
        assertThat(sh("layout")).isEqualTo(layout);
        assertThat(sh("grep -rlF -e \"$password\" -f /srv/app-password /var/lib/rota /var/lib/rota-agent/log || :"))
                .isEmpty();
    }

    @Test
    void apacheAndMariadbWithACrashingAppAndLocalEdits() throws IOException, InterruptedException {
        join("apache_with_mariadb", "echo --test-account");
        sh("customize " + installed.replaceFirst("\\..*", ""));
        String layout = sh("layout");
        String plan = plan("--to " + target);
        assertThat(rota("plan cloud --to " + target, DONE))
                .contains(".user.ini has local edits", ".htaccess has local edits")
                .doesNotContain("the login page", "nginx");

        sh("touch /srv/reading; while [ -e /srv/reading ]; do " + FILE
                + " || :; echo; sleep 2; done >/srv/answers 2>&1 </dev/null &");
        assertThat(rota("rehearse " + plan, StandinScene.ENDED_BADLY))
                .contains("the login page answers 500", "Apps enabled again: crashing, working.");
        assertThat(sh("layout")).isEqualTo(layout);
        sh("occ config:app:set crashing enabled --value=no");
        assertThat(rota("rehearse " + plan, DONE)).contains("not compatible: outdated", "oc_");
        assertThat(sh("rm /srv/reading; cat /srv/answers").lines()).isNotEmpty().containsOnly("before");
        sh("occ app:enable crashing");

        rota("apply --wait " + plan, HELD);
        assertThat(rota("why cloud --all", DONE)).contains("these apps do not support Nextcloud", "outdated");
        sh("occ config:app:set rota_without outdated --value=" + target.replaceFirst("\\..*", ""));
        rota("rollouts retry cloud", DONE);
        rota("rollouts watch cloud", HELD);
        assertThat(rota("why cloud --all", DONE))
                .contains("the login page answers 500", "Apps enabled again: crashing, working.")
                .containsPattern("last error in \\S+/nextcloud.log, at \\S+ Class Incomplete");
        sh("occ config:app:set crashing enabled --value=no");
        rota("rollouts retry cloud", DONE);
        rota("rollouts watch cloud", DONE);
        assertRuns(target);
        assertThat(rota("logs cloud", DONE))
                .contains("crashing is still disabled", "outdated is still disabled", "kept the local edits")
                .doesNotContain("cannot merge", "X-Below");
        assertThat(sh("cat $root/.user.ini")).contains("upload_max_filesize=16G");
        assertThat(sh(FILE + " -i")).contains("X-Above: local", "X-Below: local");

        sh("echo max_input_time=9 >>$root/.user.ini");
        rollBack();
        assertThat(rota("logs cloud", DONE))
                .contains(".user.ini was changed after the backup")
                .doesNotContain(".htaccess was changed");
        assertThat(sh("layout")).isEqualTo(layout);

        sh("echo 'parameters: {web: apache2}' >>/etc/rota/agent.yaml; systemctl restart rota-agent");
        await().atMost(Scene.LONG)
                .untilAsserted(() -> assertThat(hosts.run(HOST, "rota plan cloud --to " + target)
                                .output())
                        .contains("UNSUPPORTED_INSTALLATION", "(php8.2-fpm)"));
    }

    @Test
    void oneCommandUndoesAFailedMigration() throws IOException, InterruptedException {
        join("apache_with_mariadb", "test_account Basic");
        sh("break_migration");
        String layout = sh("layout");
        rota("apply --wait " + plan("--to " + target), HELD);
        assertThat(Json.text(Json.parse(sh("rota why cloud --output json")), "phase"))
                .isEqualTo("migrate");

        assertThat(rota("rollback cloud --yes", Scene.REFUSED)).contains("DATA_LOST");
        rota("rollback cloud --accept-loss --yes", DONE);

        assertRuns(installed);
        assertThat(sh("layout")).isEqualTo(layout);
        rota("doctor", DONE);

        assertThat(sh("""
                        sed -E 's/Basic [^"]+/Basic cm90YTp3cm9uZw==/' /etc/rota/agent.yaml | install -m 600 /dev/stdin /etc/rota/wrong.yaml
                        for i in 1 2 3 4 5 6; do rota-agent observe --config /etc/rota/wrong.yaml --smoke || :; done
                        occ security:bruteforce:attempts 127.0.0.1
                        """)).contains("answers 401", "security:bruteforce:reset", "attempts: 5");
        sh("occ security:bruteforce:reset 127.0.0.1");
        rota("doctor", DONE);
    }

    @Test
    void aRollbackFitsTheDatabaseToABucketAndExternalStoragesAndSparesOtherTables()
            throws IOException, InterruptedException {
        join("apache_with_mariadb in_bucket objectstore", "echo --test-account");
        String folders = "home disk/folder s3/folder";
        sh("add_external_storages; write_files " + folders);
        sh("mysql files -e 'CREATE TABLE shop_orders (id INT); INSERT INTO shop_orders VALUES (1)'");
        assertThat(rota("plan cloud --to " + target, DONE))
                .containsPattern("left alone: [^;]*bucket cloud")
                .contains("external storage 1", "external storage 2", "tables files.shop_*")
                .doesNotContain("not covered");
        rota("apply --wait " + plan("--to " + target), DONE);

        String etag = sh("property getetag home/same-size");
        sh("change_files " + folders);
        sh("mysql files -e 'INSERT INTO shop_orders VALUES (2); CREATE TABLE shop_invoices (id INT)'");
        List<String> objects = sh("objects_of_files").lines().toList();
        rota("apply --wait " + plan("--rollback-of cloud --accept-loss"), DONE);

        assertRuns(installed);
        assertThat(sh("read_files home").lines()).containsExactly(KEPT, LONGER, "moved=old moved", SAME_SIZE);
        assertThat(sh("property getetag home/same-size")).isNotEqualTo(etag);
        for (String external : List.of("disk/folder", "s3/folder")) {
            assertThat(sh("read_files " + external).lines())
                    .containsExactly("added=new added", KEPT, LONGER, "renamed=old moved", SAME_SIZE);
        }
        sh("write_files later1 later2 later3");
        assertThat(sh("objects").lines()).containsAll(objects);
        assertThat(sh("mysql files -Ne 'SELECT id FROM shop_orders; SELECT count(*) FROM shop_invoices'")
                        .lines())
                .containsExactly("1", "2", "0");
    }

    /** The script {@code options} prints further options of the join command. */
    private void join(String stack, String options) throws IOException, InterruptedException {
        Path deb = RotaPackages.deb();
        try {
            hosts.upBare("bookworm-nextcloud");
            if (stack.contains("in_bucket")) {
                CondaEnvironment seaweedfs = new CondaEnvironment(site, "seaweedfs", "4.18");
                seaweedfs.prepare();
                RotaPackages.share(hosts, seaweedfs.prefix().resolve("bin/weed"));
            }
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        RotaPackages.share(hosts, InstalledHost.REPOSITORY.resolve("deploy/src/test/resources/nextcloud/fixture.sh"));
        sh("set_up " + share(installed) + " " + stack);
        sh("dpkg --install " + RotaPackages.share(hosts, deb) + "; rota-coordinator init");
        String command = sh("rota tokens create --cluster cloud 2>/dev/null") + " " + sh(options);
        assertThat(sh(command)).contains("Found nextcloud " + installed);
        await().atMost(Scene.LONG).until(() -> sh("rota nodes").contains(installed));
        for (String version : List.of(installed, target)) {
            rota("releases add nextcloud " + version + " --file " + share(version), DONE);
        }
        rota("releases review nextcloud " + target + " --accept", DONE);
        assertThat(rota("doctor", DONE)).doesNotContain("warning");
    }

    private String share(String version) throws IOException {
        return RotaPackages.share(hosts, releases.archive(version));
    }

    private void rollBack() throws IOException, InterruptedException {
        sh(FILE + " -X PUT -d later");
        rota("apply --wait " + plan("--rollback-of cloud --accept-loss"), DONE);
        assertRuns(installed);
    }

    private void assertRuns(String version) throws IOException, InterruptedException {
        assertThat(sh("curl -fsSk --connect-to ::127.0.0.1: $(cat /srv/site)/status.php"))
                .contains("\"versionstring\":\"" + version + "\"", "\"maintenance\":false");
        assertThat(sh(FILE)).isEqualTo("before");
        assertThat(Scene.dataVersion(sh("rota-agent observe --config /etc/rota/agent.yaml --smoke")))
                .isEqualTo(version);
    }

    private String plan(String options) throws IOException, InterruptedException {
        return Json.text(Json.parse(sh("rota plan cloud --stable 0s --output json " + options)), "id");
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
