package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Network;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A major upgrade, its rehearsal and its rollback with the real releases in {@code ROTA_NEXTCLOUD_ARCHIVES}. */
@Tag("web")
class NextcloudRealIT {
    /** The app "outdated" declares that it is incompatible. "crashing" does not, and has a fatal error on the next major. */
    private static final String CUSTOMIZE = """
            major=${1%%.*}
            app() {
              mkdir -p "$ROOT/apps/$1/appinfo" "$ROOT/apps/$1/lib/AppInfo"
              echo "<info><id>$1</id><name>$1</name><version>1.0.0</version>
                <dependencies><nextcloud min-version='$major' max-version='$2'/></dependencies></info>" >"$ROOT/apps/$1/appinfo/info.xml"
            }
            app outdated $major; app crashing 99; app working 99
            sed "s/MAJOR/$major/" >"$ROOT/apps/crashing/lib/AppInfo/Application.php" <<'END'
            <?php
            namespace OCA\\Crashing\\AppInfo;
            class Application extends \\OCP\\AppFramework\\App implements \\OCP\\AppFramework\\Bootstrap\\IBootstrap {
              function __construct() { parent::__construct('crashing'); }
              function register($context): void {}
              function boot($context): void {
                if (\\OCP\\Util::getVersion()[0] > MAJOR) { eval('class Incomplete implements \\Countable {}'); }
              }
            }
            END
            chown -R www-data: "$ROOT/apps"
            occ app:enable outdated crashing working
            echo upload_max_filesize=16G >>"$ROOT/.user.ini"
            sed -i -e '1i Header set X-Above local' -e '$a Header set X-Below local' "$ROOT/.htaccess"
            dav M%C3%BCller.txt -X PUT -d before
            """;

    /** Reads a file until the stage ends it. */
    private static final String CLIENT = """
            while :; do echo "$(dav M%C3%BCller.txt 2>&1)"; sleep 2; done >answers 2>&1 </dev/null &
            """;

    private static final String LAYOUT = "cd \"$ROOT\"; ls -A . apps config; cat .htaccess .user.ini; occ app:list";

    @Test
    void upgradeWithAnIncompatibleAppAndRollback(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (Stage stage = stage(directory)) {
            stage.bringUp();
            RealNextcloud cloud = (RealNextcloud) stage.product();
            cloud.shell(CUSTOMIZE, cloud.installedVersion());
            String layout = cloud.shell(LAYOUT);
            stage.rota().addReleases();
            upgrade(stage.rota(), cloud);
            rollBack(stage.rota(), cloud);
            assertThat(cloud.shell(LAYOUT)).isEqualTo(layout);
        }
    }

    @Test
    void aRehearsalFindsTheCrashingAppWhileProductionServes(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (Stage stage = stage(directory)) {
            stage.bringUp();
            RealNextcloud cloud = (RealNextcloud) stage.product();
            cloud.shell(CUSTOMIZE, cloud.installedVersion());
            String layout = cloud.shell(LAYOUT);
            stage.rota().addReleases();
            String plan = Json.text(stage.rota().plan(cloud.defaultTarget(), "--stable", "0s"), "id");
            cloud.shell(CLIENT);

            assertThat(RehearsalReports.failed(stage.rota(), plan))
                    .contains("the login page answers 500", "Apps enabled again: crashing, working.");
            assertThat(cloud.shell(LAYOUT)).isEqualTo(layout);
            cloud.shell("occ config:app:set crashing enabled --value=no");
            assertThat(RehearsalReports.passed(stage.rota(), plan)).contains("not compatible: outdated", "oc_");

            assertThat(cloud.shell("cat answers").lines()).isNotEmpty().containsOnly("before");
            assertThat(cloud.verify(cloud.installedVersion())).isEmpty();
        }
    }

    private static Stage stage(Path directory) throws IOException {
        String archives = System.getenv().getOrDefault("ROTA_NEXTCLOUD_ARCHIVES", "");
        assumeFalse(archives.isEmpty(), "ROTA_NEXTCLOUD_ARCHIVES does not name a directory of real releases");
        assumeTrue("root".equals(System.getProperty("user.name")), "running Nextcloud as www-data needs root");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path repository = Path.of(System.getProperty("rota.repository")).toRealPath();
        return new Stage(
                repository,
                directory.toRealPath(),
                site -> new RealNextcloud(site, repository.resolve(archives)),
                1,
                Optional.empty(),
                1,
                Network.LOOPBACK);
    }

    private static void upgrade(Installation rota, RealNextcloud cloud) throws IOException, InterruptedException {
        var plan = rota.plan(cloud.defaultTarget(), "--stable", "0s");
        assertThat(plan.toString())
                .contains(".user.ini has local edits", ".htaccess has local edits")
                .doesNotContain("login page");
        Outcome held = rota.rota("apply", Json.text(plan, "id"), "--wait");
        assertThat(held.exit()).as(held.output()).isEqualTo(StandinScene.HELD);
        assertThat(Json.object(rota.rollout(), "hold").toString())
                .contains("the login page answers 500", "Apps enabled again: crashing, working.");

        cloud.shell("occ config:app:set crashing enabled --value=no");
        rota.rota("rollouts", "retry", "cloud").orThrow("retry");
        rota.rota("rollouts", "watch", "cloud").orThrow("the upgrade");
        assertThat(cloud.verify(cloud.defaultTarget())).isEmpty();
        assertThat(rota.rota("logs", "cloud").output())
                .contains("crashing is still disabled", "outdated is still disabled", "kept the local edits")
                .doesNotContain("cannot merge", "X-Below");
        assertThat(cloud.root().resolve(".user.ini")).content().contains("upload_max_filesize=16G");
        assertThat(cloud.shell("dav M%C3%BCller.txt -i")).contains("X-Above: local", "X-Below: local", "before");
    }

    private static void rollBack(Installation rota, RealNextcloud cloud) throws IOException, InterruptedException {
        cloud.shell("dav M%C3%BCller.txt -X PUT -d later; echo max_input_time=9 >>\"$ROOT/.user.ini\"");
        String plan = rota.rota(
                        "plan",
                        "cloud",
                        "--rollback-of",
                        "cloud",
                        "--accept-loss",
                        "--stable",
                        "0s",
                        "--output",
                        "json")
                .orThrow("planning the rollback");
        rota.rota("apply", Json.text(Json.parse(plan), "id"), "--wait").orThrow("the rollback");
        assertThat(cloud.verify(cloud.installedVersion())).isEmpty();
        assertThat(cloud.shell("dav M%C3%BCller.txt").strip()).isEqualTo("before");
        assertThat(rota.rota("logs", "cloud").output())
                .contains(".user.ini was changed after the backup")
                .doesNotContain(".htaccess was changed");
    }
}
