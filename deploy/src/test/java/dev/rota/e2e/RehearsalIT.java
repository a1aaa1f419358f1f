package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearsals of the sample product with real processes, while clients use the cluster. */
@Tag("engine")
class RehearsalIT {
    private static final int FAILED = 6;

    @Test
    void aFailureBlocksThePlanUntilARehearsalPassesAndNoClientNotices(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        assumeTrue(canIsolate(), "needs bubblewrap, and root or user namespaces");
        try (SampleScene scene = new SampleScene(directory, Optional.empty())) {
            Map<String, Integer> before = scene.counted();
            String plan = scene.plan("1.1");
            scene.product().fault("n2", "migrate", true);
            scene.product().startLoad();

            Outcome failed = scene.rota().rota("rehearse", plan, "--node", "n2");
            assertThat(failed.exit()).as(failed.output()).isEqualTo(FAILED);
            assertThat(failed.output()).contains("failed in migrate", "the migration fails");
            assertThat(scene.apply(plan, Scene.REFUSED).output()).contains("[REHEARSAL_FAILED]");

            scene.product().fault("n2", "migrate", false);
            Outcome passed = scene.rota().rota("plan", scene.cluster(), "--to", "1.1", "--rehearse");
            assertThat(passed.exit()).as(passed.output()).isEqualTo(Scene.DONE);
            assertThat(passed.output()).contains("verified, schema unchanged", "passed on a copy of");

            scene.assertNobodyNoticed();
            scene.assertRuns("1.0");
            scene.counted().forEach((operation, count) -> {
                if (!operation.contains("backup")) {
                    assertThat(count).as(operation).isEqualTo(before.get(operation));
                }
            });
            JsonObject shown = Json.parse(
                    scene.rota().rota("plan", "show", plan, "--output", "json").orThrow("rota plan show"));
            JsonObject rehearsal = Json.object(shown, "rehearsal");
            assertThat(Json.text(Json.object(rehearsal, "report"), "state")).isEqualTo("passed");
            assertThat(Json.text(rehearsal, "obstacle")).isEmpty();
        }
    }

    private static boolean canIsolate() throws IOException, InterruptedException {
        String probe =
                "unshare -mn $([ \"$(id -u)\" = 0 ] || echo -r) bwrap --unshare-pid --ro-bind / / --proc /proc true";
        return new ProcessBuilder("sh", "-c", probe).start().waitFor() == 0;
    }
}
