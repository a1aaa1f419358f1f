package dev.rota.agent.job;

import static org.awaitility.Awaitility.await;

import dev.rota.contract.loader.RecipeLoader;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Runs the steps that {@link ReleasedJobsTest} takes over in the working directory, and crashes. For {@code deploy/release.sh}. */
public final class JobRecorder {
    private JobRecorder() {}

    public static void main(String[] args) throws IOException {
        Scene scene = scene(Path.of("").toAbsolutePath());
        JobManager jobs = scene.jobs();
        for (String phase : List.of("backup", "check", "stop")) {
            RunStep order = order(scene, phase).build();
            scene.results.clear();
            jobs.run(order);
            await().until(() -> !scene.results.isEmpty());
            if (!phase.equals("stop")) {
                jobs.acknowledge(order.getId());
            }
        }
        jobs.run(order(scene, "start").build());
        await().until(() -> scene.progress.stream().anyMatch(progress -> progress.getActionIndex() == 1));
        Files.writeString(Path.of("time"), Instant.now() + "\n");
        Runtime.getRuntime().halt(0);
    }

    static Scene scene(Path root) throws IOException {
        return new Scene(
                root,
                RecipeLoader.load(Files.readString(root.resolve("files.yaml")), "files.yaml"),
                Map.of("root", root.toString()));
    }

    static RunStep.Builder order(Scene scene, String phase) {
        RunStep.Builder order = scene.order(phase).toBuilder()
                .setTerm(3)
                .setToken("token of " + phase)
                .putAllValues(Map.of("rollout.id", "chat-7", "hop.id", "chat-7.1", "release.previous", "1.0"));
        order.getIdBuilder().setRolloutId("chat-7");
        return order;
    }
}
