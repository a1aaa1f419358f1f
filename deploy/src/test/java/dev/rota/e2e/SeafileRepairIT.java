package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.seafile.SeafileProduct;
import dev.rota.demo.seafile.SeafileSetup;
import dev.rota.demo.standin.MariaDb;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator takes a stand-in cluster from 9 to 13, and repairs what holds the rollout. */
@Tag("web")
class SeafileRepairIT {
    private static final String TARGET = "13.0.2";

    @Test
    void theChainContinuesAfterAnAcceptedMigration(@TempDir Path directory) throws IOException, InterruptedException {
        var setup = new SeafileSetup("seafile-pro-server", List.of("9.0.2", TARGET), "ccnet-db");
        try (var scene = new StandinScene<>(directory, "seafile", 2, site -> new SeafileProduct(site, setup))) {
            SeafileProduct seafile = scene.product();
            MariaDb database = seafile.database();
            seafile.writeEnvironment(false);
            assertThat(scene.applyUntilHeld(scene.plan(TARGET), "check"))
                    .contains("SEAFILE_MYSQL_DB_CCNET_DB_NAME=ccnet-db");
            assertThat(seafile.put("kept", "1")).as("nothing has stopped").isTrue();
            scene.abortWhenAllRest();

            seafile.writeEnvironment(true);
            seafile.injectFault("migrate", "n1", TARGET);
            seafile.injectFault("verify", "n1", TARGET);
            assertThat(scene.applyUntilHeld(scene.plan(TARGET, "--again", ".env is complete"), "migrate"))
                    .contains("upgrade_10.0_11.0.sh", "1062")
                    .doesNotContain(MariaDb.PASSWORD);
            assertThat(scene.why()).contains("accept-migration");

            // The duplicates stay, so the script's SQL would fail again.
            database.sql("seahub_db", "ALTER TABLE base_filecomment ADD INDEX repaired (uuid)");
            scene.answer("accept-migration", StandinScene.HELD, "--reason", "added the index without UNIQUE");
            assertThat(scene.heldAt()).isEqualTo("verify@n1");
            assertThat(scene.rollout().toString()).contains("the login page", "a custom template cannot be rendered");

            seafile.heal();
            scene.answer("retry", StandinScene.DONE);
            scene.assertRuns(TARGET);
            assertThat(seafile.get("kept")).contains("1");
            assertThat(seafile.data()).contains("UNIQUE KEY `domain`", "`kind` int", "`department` int");
            for (String node : seafile.nodes()) {
                Path top = seafile.top(node);
                assertThat(top.resolve("conf/seafevents.conf"))
                        .as("written by the accepted script")
                        .exists();
                assertThat(top.resolve("conf/seafile.conf")).content().containsOnlyOnce("[notification]");
                assertThat(top.resolve("seafile-server-latest/seahub/media/avatars"))
                        .isSymbolicLink();
            }
        }
    }
}
