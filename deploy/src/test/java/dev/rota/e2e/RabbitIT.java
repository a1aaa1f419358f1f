package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Network;
import dev.rota.demo.Processes;
import dev.rota.demo.Product;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import dev.rota.demo.rabbitmq.RabbitProduct;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A product that Rota does not know: real RabbitMQ nodes, with the recipe that the guide writes. */
@Tag("extended")
class RabbitIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("rota.repository", ".."));

    @Test
    void everyNodeIsRestartedInItsTurnAndNoConfirmedMessageIsLost(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (Stage stage = new Stage(REPOSITORY, directory, RabbitProduct::fromDebian, 3, Optional.empty(), 1, Network.LOOPBACK)) {
            bringUp(stage);
            Product product = stage.product();
            Map<String, Long> before = processes(product, directory);
            product.startLoad();

            Processes.Outcome restart = stage.rota()
                    .rota("restart", product.cluster(), "--stable", "0s", "--gate-every", "200ms", "--apply");
            LoadFigures load = product.stopLoad();

            assertThat(restart.exit()).as(restart.output()).isZero();
            assertThat(load.requests()).isGreaterThan(100);
            assertThat(load.lostWrites()).isZero();
            assertThat(load.failedRequests()).isZero();
            assertThat(processes(product, directory))
                    .hasSize(3)
                    .allSatisfy((node, id) -> assertThat(id).isNotEqualTo(before.get(node)));
            assertThat(product.verify(product.installedVersion())).isEmpty();
            JsonObject rollout = stage.rota().rollout();
            assertThat(Json.text(rollout, "mode")).isEqualTo("soft");
            assertThat(Json.text(rollout, "state")).isEqualTo("succeeded");
        }
    }

    private static void bringUp(Stage stage) throws IOException, InterruptedException {
        try {
            stage.bringUp();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, Long> processes(Product product, Path directory) {
        Map<String, Long> processes = new TreeMap<>();
        List<String> nodes = product.nodes();
        nodes.forEach(node -> Processes.handleIn(directory.resolve(node).resolve("rabbitmq.pid"))
                .ifPresent(process -> processes.put(node, process.pid())));
        return processes;
    }
}
