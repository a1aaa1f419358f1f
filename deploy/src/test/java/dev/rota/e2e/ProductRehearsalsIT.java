package dev.rota.e2e;

import static dev.rota.e2e.RehearsalReports.failed;
import static dev.rota.e2e.RehearsalReports.passed;
import static dev.rota.e2e.RehearsalReports.stale;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.mattermost.MattermostProduct;
import dev.rota.demo.nextcloud.NextcloudProduct;
import dev.rota.demo.seafile.SeafileProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearsals of the stand-ins, with real databases, while clients use production. */
@Tag("web")
class ProductRehearsalsIT {
    @TempDir
    private Path directory;

    @BeforeEach
    void letThePrivateDatabaseServerPass() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }

    @Test
    void nextcloudsFailingMigrationAndCrashingAppAreFound() throws IOException, InterruptedException {
        try (var scene = new StandinScene<>(directory, "nextcloud", 1, NextcloudProduct::new)) {
            NextcloudProduct cloud = scene.product();
            Path config = cloud.root("n1").resolve("config/config.php");
            Files.writeString(
                    config.resolveSibling("cache.config.php"),
                    "<?php $CONFIG = ['memcache.locking' => 'OC\\Memcache\\Redis'];");
            String settings = Files.readString(config);
            String plan = scene.plan("27.1.11");
            cloud.injectFault("migrate", "n1", "26.0.13");
            cloud.startLoad();

            assertThat(failed(scene.rota(), plan)).contains("upgrade the database", "Duplicate column name");
            assertThat(scene.rota("apply", plan).output()).contains("REHEARSAL_FAILED");
            cloud.heal();

            Path crash = Files.createFile(cloud.root("n1").resolve("apps/calendar/crashes-on-26"));
            assertThat(failed(scene.rota(), plan))
                    .contains("the login page answers 500", "Apps enabled again: calendar.");
            Files.delete(crash);

            assertThat(passed(scene.rota(), plan))
                    .contains("oc_files.mtime", "BREAKS OLD NODES: oc_files.content")
                    .contains("the users' files", "the cache server (Redis)", "not compatible: calendar");

            scene.assertNobodyNoticed();
            scene.assertRuns(cloud.installedVersion());
            assertThat(config).hasContent(settings);
            assertThat(cloud.data()).doesNotContain("mtime", "'rota'");
        }
    }

    @Test
    void seafilesRowsThatViolateANewKeyAndAMissingLibraryAreFound() throws IOException, InterruptedException {
        try (var scene = new StandinScene<>(directory, "seafile", 1, SeafileProduct::new)) {
            SeafileProduct seafile = scene.product();
            String plan = scene.plan("11.0.13");
            seafile.injectFault("migrate", "n1", "11.0.13");
            seafile.startLoad();

            assertThat(failed(scene.rota(), plan)).contains("upgrade_10.0_11.0.sh", "Duplicate entry");
            seafile.heal();
            Path missingLibrary = Files.createFile(seafile.top("n1").resolve("conf/fault-library"));
            assertThat(failed(scene.rota(), plan)).contains("failed in start", "No module named 'captcha'");
            Files.delete(missingLibrary);
            assertThat(passed(scene.rota(), plan))
                    .contains("BREAKS OLD NODES: FileHistory.content", "org_saml_config", "the libraries' files");

            scene.assertNobodyNoticed();
            scene.assertRuns(seafile.installedVersion());
            assertThat(seafile.data()).doesNotContain("org_saml_config");
        }
    }

    @Test
    void seafilesMaintenanceReleaseIsTriedWithTheOldOne() throws IOException, InterruptedException {
        try (var scene = new StandinScene<>(directory, "seafile", 3, SeafileProduct::new)) {
            SeafileProduct seafile = scene.product();
            Path conf = seafile.top("n1").resolve("conf");
            String settings = Files.readString(conf.resolve("seafile.conf"));
            Files.writeString(
                    conf.resolve("gunicorn.conf.py"),
                    "pidfile = \"" + conf.resolveSibling("pids/seahub.pid") + "\"\n",
                    StandardOpenOption.APPEND);
            String plan = scene.plan("9.0.16");
            seafile.startLoad();

            Path noLogin = Files.createFile(conf.resolve("fault-login"));
            assertThat(passed(scene.rota(), plan))
                    .contains("mixed unanswered", "rollback unanswered", "a test account cannot be created");
            Files.delete(noLogin);

            // The port of the second server is taken.
            Files.writeString(conf.resolve("seafile.conf"), settings.replace("port = 8082", "port = 18082"));
            assertThat(passed(scene.rota(), plan))
                    .contains("unanswered: a second server does not start", "no row was rewritten");
            Files.writeString(conf.resolve("seafile.conf"), settings);

            assertThat(passed(scene.rota(), plan))
                    .contains("nodes work together", "no row was rewritten", "nothing is missing");
            String[] planAgain = {"plan", seafile.cluster(), "--to", "9.0.16"};
            assertThat(scene.rota(planAgain).output()).containsPattern("mode +soft");

            String unreadable = "the old release cannot read a library that the new release wrote";
            Files.writeString(conf.resolve("fault-format"), "9.0.16");
            assertThat(stale(scene.rota(), plan)).contains("rollback needs the backup", unreadable);
            assertThat(scene.rota(planAgain).output()).containsPattern("mode +full-stop.*SCHEMA_HAZARD");

            // Only the second server writes another format. A full stop would be rehearsed on the backend.
            Files.writeString(conf.resolve("fault-format"), "second/seafile-server-9.0.16");
            assertThat(passed(scene.rota(), scene.plan("9.0.16"), "--node=n1"))
                    .contains("do not work together", unreadable, "no row was rewritten");
            assertThat(scene.rota(planAgain).output()).containsPattern("mode +full-stop.*do not work together");

            scene.assertNobodyNoticed();
            scene.assertRuns(seafile.installedVersion());
            assertThat(seafile.data()).doesNotContain("rota-rehearsal");
            assertThat(seafile.top("n1").resolve("seafile-data/storage")).doesNotExist();
        }
    }

    @Test
    void mattermostsMigrationAtStartupIsTried() throws IOException, InterruptedException {
        try (var scene = new StandinScene<>(directory, "mattermost", 1, MattermostProduct::new)) {
            MattermostProduct talk = scene.product();
            Path config = talk.root("n1").resolve("config/config.json");
            String settings = Files.readString(config);
            String plan = scene.plan("11.5.1");
            talk.injectFault("start", "n1", "11.5.1");
            talk.startLoad();

            assertThat(failed(scene.rota(), plan)).contains("Failed to apply database migrations");
            talk.heal();
            assertThat(passed(scene.rota(), plan))
                    .contains("posts.remindat", "BREAKS OLD NODES: pluginkeyvaluestore.pvalue", "uploaded files");
            assertThat(passed(scene.rota(), scene.plan("11.4.2")))
                    .contains("nodes work together", "no row was rewritten", "nothing is missing");
            Files.writeString(directory.resolve("n1/fault/passwords"), "11.4.2");
            assertThat(passed(scene.rota(), scene.plan("11.4.2")))
                    .contains("do not work together", "invalid_credentials");

            scene.assertNobodyNoticed();
            scene.assertRuns(talk.installedVersion());
            assertThat(config).hasContent(settings);
            assertThat(talk.database()).doesNotContain("remindat");
        }
    }
}
