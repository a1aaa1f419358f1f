package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.ejabberd.EjabberdProduct;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The weekly window of the guide to scripts on three real ejabberd nodes under load, in good and bad weeks. */
@Tag("ejabberd")
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EjabberdWindowIT {
    private static final Duration LENGTH = Duration.ofMinutes(30);

    private final Scene<EjabberdProduct> scene;
    private final WeeklyWindow window;

    EjabberdWindowIT(@TempDir Path directory) throws IOException, InterruptedException {
        scene = new Scene<>(directory, EjabberdProduct::new, 3, Optional.empty(), 3);
        window = new WeeklyWindow(scene);
        scene.product().startLoad();
    }

    @AfterAll
    void close() {
        window.close();
    }

    @Test
    @Order(1)
    void itTakesTwoOpeningsWhenTheFirstClosesMidway() throws IOException, InterruptedException {
        window.opens(LENGTH, Instant.now().minusSeconds(1));
        window.set("block-compact-n1");
        window.submit();
        window.awaitCommand("compact n1");

        // Moving the opening into the past saves waiting for its end.
        Instant closes = Instant.now().plusSeconds(3);
        window.opens(LENGTH, closes.minus(LENGTH), closes.plusSeconds(60));
        await().atMost(LENGTH).until(() -> Instant.now().isAfter(closes));
        window.clear("block-compact-n1");
        window.awaitRun("sunday-1", "waiting", 1);
        window.assertRan("vacuum n1", "vacuum n2", "vacuum n3", "compact n1");

        window.awaitRun("sunday-1", "succeeded", 2);
        window.assertRan("compact n2", "compact n3");
        assertThat(window.logs("sunday-1")).containsOnlyOnce("sunday-1 succeeded");
        scene.assertRuns("23.04");
    }

    @Test
    @Order(2)
    void aFailingNodeCommandStopsTheRun() throws IOException, InterruptedException {
        window.set("fail-vacuum-n2");
        window.nextWeek(LENGTH);

        window.awaitRun("sunday-2", "stopped", 3);
        window.assertRan("vacuum n1", "vacuum n2");
        assertThat(window.logs("sunday-2")).contains("sunday-2 failed");
    }

    @Test
    @Order(3)
    void anAbortLetsTheTurnFinish() throws IOException, InterruptedException {
        window.clear("fail-vacuum-n2");
        window.set("block-compact-n1");
        scene.rota("run", "retry", "sunday").orThrow("rota run retry");
        window.awaitCommand("compact n1");

        scene.rota("run", "abort", "sunday").orThrow("rota run abort");
        window.clear("block-compact-n1");

        window.awaitRun("sunday-2", "aborted", 4);
        window.assertRan("vacuum n2", "vacuum n3", "compact n1");
        assertThat(window.logs("sunday-2")).contains("sunday-2 aborted");
    }

    @Test
    @Order(4)
    void aNewLeaderRepeatsNothing() throws IOException, InterruptedException {
        window.set("block-vacuum-n2");
        window.nextWeek(LENGTH);
        window.awaitCommand("vacuum n2");

        scene.rota().coordinators().kill(Json.text(scene.rota().query("coordinators", "list"), "leaderName"));
        window.clear("block-vacuum-n2");

        window.awaitRun("sunday-3", "succeeded", 5);
        window.assertRan("vacuum n1", "vacuum n2", "vacuum n3", "compact n1", "compact n2", "compact n3");
        JsonObject upgrade = Json.objects(scene.rota().query("run", "show", "sunday-3"), "steps")
                .get(3);
        assertThat(Json.text(upgrade, "rollout")).as("nothing is newer").isEmpty();
    }

    @Test
    @Order(5)
    void noRequestHasFailed() throws IOException, InterruptedException {
        scene.assertNobodyNoticed();
        scene.assertRuns("23.04");
    }
}
