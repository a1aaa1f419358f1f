package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.nextcloud.NextcloudProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways out of the holds that a crashing or outdated app causes, on two app servers of the stand-in. */
@Tag("web")
class NextcloudBrokenAppIT {
    private static final String NEXT = "26.0.13";

    @Test
    void theHoldNamesTheAppAndEndsByRollbackOrByDisablingIt(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (var scene = new StandinScene<>(directory, "nextcloud", 2, NextcloudProduct::new)) {
            NextcloudProduct cloud = scene.product();
            for (String node : cloud.nodes()) {
                Files.writeString(cloud.root(node).resolve("apps/calendar/crashes-on-26"), "");
                Files.writeString(
                        cloud.root(node).resolve(".user.ini"), "node=" + node + "\n", StandardOpenOption.APPEND);
            }
            assertThat(scene.applyUntilHeld(scene.plan(NEXT), "undrain"))
                    .contains(
                            "the login page answers 500",
                            "Maintenance mode is on again",
                            "Apps enabled again: calendar.");
            scene.abortWhenAllRest();
            scene.rollBack();
            scene.assertRuns(cloud.installedVersion());
            assertFiles(cloud, 25, 26);

            scene.applyUntilHeld(scene.plan(NEXT, "--again", "the app will be disabled"), "undrain");
            scene.awaitOtherNodes();
            cloud.occ("n1", "config:app:set", "calendar", "enabled", "--value=no");
            scene.answer("retry", StandinScene.DONE);
            scene.assertRuns(NEXT);
            assertFiles(cloud, 26, 25);
            assertThat(scene.rota("logs", "cloud").output()).contains("calendar is still disabled");
        }
    }

    @Test
    void anAppWithoutANewVersionHoldsWhileTheServiceIsOpenAndThenWhileItIsClosed(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (var scene = new StandinScene<>(directory, "nextcloud", 2, NextcloudProduct::new)) {
            NextcloudProduct cloud = scene.product();
            cloud.offerCalendar("4.3.0", 26, 26);
            assertThat(scene.applyUntilHeld(scene.plan("27.1.11"), "check"))
                    .contains("do not support Nextcloud 27", "rota_without calendar --value=27");
            scene.assertRuns(NEXT);

            cloud.occ("n1", "config:app:set", "rota_wait", "calendar", "--value=27");
            assertThat(scene.retryUntilHeld("migrate")).contains("were enabled and are not now: calendar.");
            assertThat(cloud.put("key", "value")).isFalse();

            cloud.offerCalendar("5.0.0", 27, 27);
            scene.answer("retry", StandinScene.DONE);
            scene.assertRuns("27.1.11");
            assertThat(cloud.data()).contains("('calendar','enabled','yes')").doesNotContain("rota_upgrade");
        }
    }

    private static void assertFiles(NextcloudProduct cloud, int major, int replaced) {
        for (String node : cloud.nodes()) {
            Path root = cloud.root(node);
            assertThat(root.resolve(".user.ini")).content().contains("; release " + major, "node=" + node);
            assertThat(root.resolve("config/CAN_INSTALL")).doesNotExist();
            assertThat(root.resolve("apps/only_in_" + major)).exists();
            assertThat(root.resolve("apps/only_in_" + replaced)).doesNotExist();
        }
    }
}
