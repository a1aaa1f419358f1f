package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Processes;
import dev.rota.demo.rabbitmq.RabbitProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real RabbitMQ from 3.13 to 4.2, which lacks two things that the cluster uses. */
@Tag("quorum")
class RabbitMajorUpgradeIT {
    private static final String OLD = "3.13.7";
    private static final String NEW = "4.2.5";

    private final Path directory;

    RabbitMajorUpgradeIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void isHeldInCheckUntilNothingWouldBeLostAndThenLosesNoMessage() throws IOException, InterruptedException {
        try (var stage = Scene.started(directory, site -> RabbitProduct.fromTarballs(site, OLD, NEW))) {
            RabbitProduct product = stage.product();
            addThirdPartyPlugin();
            run("rabbitmq-plugins", "enable", "rabbitmq_extra");
            run("rabbitmqctl", "set_policy", "mirrored", "^classic", "{\"ha-mode\": \"all\"}");
            JsonObject plan = stage.rota().plan(NEW, "--stable", "0s");

            assertThat(stage.rota()
                            .rota("apply", Json.text(plan, "id"), "--wait")
                            .output())
                    .containsIgnoringWhitespaces("would start without these enabled plugins: rabbitmq_extra");
            run("rabbitmq-plugins", "disable", "rabbitmq_extra");
            assertThat(retry(stage).output())
                    .containsIgnoringWhitespaces("has removed the feature classic_queue_mirroring");
            assertThat(product.verify(OLD)).isEmpty();

            run("rabbitmqctl", "clear_policy", "mirrored");
            product.startLoad();
            retry(stage).orThrow("the upgrade");

            LoadFigures load = product.stopLoad();
            System.out.println(load + " " + product.reportExtras());
            assertThat(Json.text(stage.rota().rollout(), "mode")).isEqualTo("soft");
            assertThat(load.requests()).isGreaterThan(100);
            assertThat(load.lostWrites()).isZero();
            assertThat(product.verify(NEW)).isEmpty();
            assertThat(product.disabledFlags()).isEmpty();
        }
    }

    /** An application without code, in the old release's own directory on n1. */
    private void addThirdPartyPlugin() throws IOException {
        Path ebin = Files.createDirectories(directory.resolve("n1/root/current/plugins/rabbitmq_extra-1.0.0/ebin"));
        Files.writeString(
                ebin.resolve("rabbitmq_extra.app"),
                "{application, rabbitmq_extra, [{vsn, \"1.0.0\"}, {modules, []}, {applications, [rabbit]}]}.\n");
    }

    private static Processes.Outcome retry(Scene<RabbitProduct> stage) throws IOException, InterruptedException {
        stage.rota().rota("rollouts", "retry", "queues").orThrow("retry");
        return stage.rota().rota("rollouts", "watch", "queues");
    }

    private void run(String program, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(directory.resolve("n1/bin/" + program).toString()));
        command.addAll(List.of(arguments));
        try (Processes processes = new Processes(directory.resolve("commands"))) {
            processes.run(command, Map.of(), directory, Scene.LONG, line -> {}).orThrow(program);
        }
    }
}
