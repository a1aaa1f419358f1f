package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Json;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.nextcloud.NextcloudProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The recipe of Nextcloud on two app servers with configurations of their own and the database of a real MariaDB. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("web")
class NextcloudIT {
    private static final String INSTALLED = "25.0.13";
    private static final String NEXT = "26.0.13";
    private static final String LAST = "27.1.11";
    private static final List<String> FILES = List.of("data/picture", "themes/own.css");

    private final StandinScene<NextcloudProduct> scene;
    private final String installedHtaccess;

    NextcloudIT(@TempDir Path directory) throws IOException, InterruptedException {
        this.scene = new StandinScene<>(directory, "nextcloud", 2, NextcloudProduct::new);
        this.installedHtaccess = Files.readString(cloud().root("n1").resolve(".htaccess"));
    }

    @AfterAll
    void close() {
        scene.close();
    }

    private NextcloudProduct cloud() {
        return scene.product();
    }

    private void fail(String phase, String node) throws IOException {
        cloud().heal();
        cloud().injectFault(phase, node, NEXT);
    }

    @Test
    @Order(0)
    void whatWasInstalledManuallyCanBeRestarted() throws IOException, InterruptedException {
        scene.restart("--mode", "full-stop");
        scene.assertTracked(Files.writeString(cloud().root("n1").resolve("config/own.config.php"), "<?php\n"));
    }

    @Test
    @Order(1)
    void anAppIsUpdatedOnEveryAppServer() throws IOException, InterruptedException {
        cloud().offerCalendar("4.4.0", 25, 26);
        scene.apply(scene.planned("reload", "cloud"), StandinScene.DONE);
        assertCalendar("4.4.0");
        scene.assertRuns(INSTALLED);
    }

    private void assertCalendar(String version) throws IOException {
        for (String node : cloud().nodes()) {
            assertThat(Files.readString(cloud().root(node).resolve("apps/calendar/appinfo/info.xml")))
                    .as(node)
                    .contains("<version>" + version + "<");
        }
    }

    private void writeFiles(String text) throws IOException {
        for (String node : cloud().nodes()) {
            for (String file : FILES) {
                Files.writeString(cloud().root(node).resolve(file), text);
            }
        }
    }

    private void assertFiles(String text) {
        for (String node : cloud().nodes()) {
            for (String file : FILES) {
                assertThat(cloud().root(node).resolve(file)).as(node).hasContent(text);
            }
        }
    }

    private List<String> settings(String pattern) throws IOException {
        List<String> found = new ArrayList<>();
        for (String node : cloud().nodes()) {
            Files.readAllLines(cloud().root(node).resolve("config/config.php")).stream()
                    .filter(line -> line.contains(pattern))
                    .forEach(found::add);
        }
        return found;
    }

    /** The archive's own file has no pages for errors. */
    private void assertErrorPages() throws IOException {
        for (String node : cloud().nodes()) {
            assertThat(Files.readString(cloud().root(node).resolve(".htaccess")))
                    .as(node)
                    .contains("ErrorDocument 404");
        }
    }

    @Test
    @Order(2)
    void anArchiveThatWouldNotRunStopsNothing() throws IOException, InterruptedException {
        assertThat(refused("25.0.14", cloud().archive("25.0.14", INSTALLED, 80_000)))
                .contains("the archive of 25.0.14 holds Nextcloud 25.0.13");
        assertThat(refused("25.0.15", cloud().archive("25.0.15", "25.0.15", 990_000)))
                .contains("This Nextcloud needs PHP 990000 or newer");
        scene.assertRuns(INSTALLED);
    }

    private String refused(String version, Path archive) throws IOException, InterruptedException {
        scene.rota().addRelease(ReleaseFile.of(version, archive)).orThrow("rota releases add");
        String why = scene.applyUntilHeld(scene.plan(version), "check");
        scene.answer("abort", StandinScene.ENDED_BADLY);
        scene.rota("releases", "remove", "nextcloud", version).orThrow("rota releases remove");
        return why;
    }

    @Test
    @Order(3)
    void aStatementThatFailsHoldsTheUpgradeAndTheBackupRollsItBack() throws IOException, InterruptedException {
        assertThat(cloud().put("kept", "1")).isTrue();
        fail("stage", "n1");
        scene.applyUntilHeld(scene.plan(NEXT), "stage");
        // The other nodes may have passed their checks before the hold.
        fail("check", "n1");
        scene.retryUntilHeld("check");

        // The column that makes the upgrade fail is there before the first backup, and in each of them.
        fail("migrate", "n1");
        String before = cloud().data();
        cloud().injectFault("backup", "n1", NEXT);
        scene.retryUntilHeld("backup");
        fail("migrate", "n1");
        assertThat(scene.retryUntilHeld("migrate")).contains("Duplicate column");
        assertThat(settings("'maintenance' => true"))
                .as("nobody works on half a database")
                .hasSize(2);
        assertThat(scene.dataVersions()).containsOnly(INSTALLED);
        scene.rota("rollouts", "abort", "cloud").orThrow("rota rollouts abort");
        scene.rollBack();
        scene.assertRuns(INSTALLED);
        assertThat(cloud().data()).isEqualTo(before);
        scene.assertNoReconfiguration("NOTHING_CHANGED");
        cloud().heal();
    }

    @Test
    @Order(4)
    void eachMajorInTurnOnAllAppServersAlthoughEveryPhaseFailsFirst() throws IOException, InterruptedException {
        writeFiles("before");
        // It is brought up to date only where the upgrade runs.
        cloud().offerCalendar("4.5.0", 26, 26);
        cloud().occ("n1", "config:app:set", "rota_without", "calendar", "--value=27");
        cloud().startLoad();
        assertThat(scene.applyWhileEveryPhaseFails(scene.plan(LAST, "--again", "the column is gone")))
                .containsExactly(
                        "stage", "check", "drain", "stop", "backup", "install", "migrate", "restore", "start", "verify",
                        "undrain", "cleanup");
        scene.stopLoad();
        scene.assertRuns(LAST);
        scene.assertNoReconfiguration("NOTHING_CHANGED");
        assertThat(scene.dataVersions()).containsOnly(LAST);
        assertThat(Json.list(scene.rollout(), "path"))
                .hasToString("[\"" + INSTALLED + "\",\"" + NEXT + "\",\"" + LAST + "\"]");
        assertThat(cloud().get("kept")).contains("1");
        assertThat(scene.rota("logs", "cloud").output())
                .contains("calendar is still disabled", "occ app:enable calendar");
        assertThat(cloud().data()).contains("('calendar','colour','green')", "('calendar','enabled','no')");
        assertThat(cloud().data()).as("an index that the upgrade has left out").contains("files_mtime");
        assertCalendar("4.5.0");
        assertErrorPages();
        for (String node : cloud().nodes()) {
            assertThat(cloud().root(node).resolve(".rota-artifact"))
                    .as("its own updater refuses to work beside unknown files")
                    .doesNotExist();
        }
    }

    @Test
    @Order(5)
    void bothMajorsAreRolledBackAtOnceWithTheDataOfTheFirstBackup() throws IOException, InterruptedException {
        assertThat(cloud().put("kept", "2")).isTrue();
        writeFiles("after");
        scene.rollBackAtTheThirdTry();
        assertThat(Json.list(scene.rollout(), "path")).hasToString("[\"" + LAST + "\",\"" + INSTALLED + "\"]");
        scene.assertRuns(INSTALLED);
        assertThat(cloud().get("kept")).contains("1");
        assertCalendar("4.4.0");
        for (String node : cloud().nodes()) {
            assertThat(cloud().root(node).resolve(".htaccess")).hasContent(installedHtaccess);
        }
        assertFiles("before");
        assertThat(settings("'data-fingerprint'"))
                .hasSize(2)
                .containsOnly(settings("'data-fingerprint'").get(0));
    }

    @Test
    @Order(6)
    void aFullStopThatIsGivenUpBeforeAnythingChangedIsStartedAgain() throws IOException, InterruptedException {
        scene.giveUpStopped(scene.plan(NEXT, "--again", "the way back was an exercise"));
        scene.assertRuns(INSTALLED);
    }
}
