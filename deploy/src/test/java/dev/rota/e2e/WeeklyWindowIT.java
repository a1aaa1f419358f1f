package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.SampleProduct;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The weekly window of the guide to scripts, with a real Alertmanager and the sample product. */
@Tag("soak")
class WeeklyWindowIT {
    @Test
    void theGuidesExampleRunsWhenItsWindowOpens(@TempDir Path directory) throws IOException, InterruptedException {
        var scene = new Scene<>(directory, SampleProduct::new, 3, Optional.empty(), 1);
        try (WeeklyWindow window = new WeeklyWindow(scene)) {
            window.opens(Duration.ofHours(4), Instant.now().plus(Duration.ofDays(1)));
            assertThat(window.submit("--check")).contains("1.0 to 1.1");
            window.submit();
            assertThat(scene.rota("windows", "preview").output()).contains("script sunday");
            for (String node : scene.product().nodes()) {
                await("the release on " + node).atMost(Scene.LONG).until(() -> staged(directory, node));
            }

            window.opens(Duration.ofHours(4), Instant.now().plusSeconds(2));

            window.awaitRun("sunday-1", "succeeded", 1);
            window.assertRan("vacuum n1", "vacuum n2", "vacuum n3", "compact n1", "compact n2", "compact n3");
            assertThat(window.logs("sunday"))
                    .containsSubsequence("vacuum n2, silences: 1", "compact n2, silences: 1", "sunday-1 succeeded");
            scene.assertRuns("1.1");
        }
    }

    private static boolean staged(Path directory, String node) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.anyMatch(file -> file.endsWith(Path.of(node, "releases", "1.1")));
        } catch (UncheckedIOException changedMeanwhile) {
            return false;
        }
    }
}
