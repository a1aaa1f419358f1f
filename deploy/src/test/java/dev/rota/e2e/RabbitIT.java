package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Product;
import dev.rota.demo.Site;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import dev.rota.demo.rabbitmq.RabbitProduct;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Real RabbitMQ nodes, with the recipe that the guide writes and with the built-in one. */
class RabbitIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("rota.repository", ".."));
    static final String NEXT_SERIES = "4.1.3";

    private final Path directory;

    RabbitIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    @Tag("quorum")
    void everyNodeIsRestartedInItsTurnAndNoConfirmedMessageIsLost() throws IOException, InterruptedException {
        try (var stage = Scene.started(directory, RabbitProduct::fromDebian)) {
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

    // Runs alone, because its queries start Erlang VMs that starve the agents of a second cluster.
    @Test
    @Tag("quorum")
    @ResourceLock(Resources.GLOBAL)
    void anUpgradeWaitsForCriticalQueuesAndEnablesFeatureFlagsOnlyInFinalize()
            throws IOException, InterruptedException {
        try (var stage = Scene.started(directory, RabbitProduct::fromTarballs)) {
            RabbitProduct product = stage.product();
            Site site = new Site(REPOSITORY, directory, 3, new Ports(), new Processes(directory));
            String target = product.defaultTarget();
            Map<String, Long> before = processes(product, directory);
            product.startLoad();
            String queues = directory.resolve("n1/bin/rabbitmq-queues").toString();
            run(site, queues, "delete_member", "rota-1", "rabbit3@localhost").orThrow("delete_member");

            JsonObject plan = stage.rota().plan(target, "--stable", "0s", "--gate-retry", "15s", "--defer-finalize");
            Processes.Outcome held = stage.rota().rota("apply", Json.text(plan, "id"), "--wait");

            assertThat(held.output()).contains("NOT_OK_TO_STOP", "rota-1");
            assertThat(processes(product, directory)).isEqualTo(before);

            run(site, queues, "add_member", "rota-1", "rabbit3@localhost").orThrow("add_member");
            stage.rota().rota("rollouts", "retry", product.cluster()).orThrow("retry");
            stage.rota().rota("rollouts", "watch", product.cluster()).orThrow("watch");

            assertThat(product.verify(target)).isEmpty();
            assertThat(product.disabledFlags()).contains("message_containers");
            assertThat(checkNextSeries(stage, site).output())
                    .contains("requires these feature flags", "message_containers");

            stage.rota()
                    .rota("rollouts", "finalize", product.cluster(), "--yes")
                    .orThrow("finalize");

            assertThat(product.disabledFlags()).isEmpty();
            checkNextSeries(stage, site).orThrow("the check of " + NEXT_SERIES);

            Map<String, Long> finalized = processes(product, directory);
            String last = Json.text(stage.rollout(), "id");
            Processes.Outcome refused = stage.rota("rollback", product.cluster(), "--accept-loss", "--yes");
            assertThat(stage.expect(Scene.REFUSED, refused).output()).contains("NO_WAY_BACK");
            assertThat(processes(product, directory)).isEqualTo(finalized);
            assertThat(Json.text(stage.rollout(), "id")).isEqualTo(last);
            LoadFigures load = product.stopLoad();
            assertThat(load.lostWrites()).isZero();
            assertThat(load.failedRequests()).isZero();
        }
    }

    /** Runs the phase check on n1 as an upgrade to the next series would. */
    private static Processes.Outcome checkNextSeries(Stage stage, Site site) throws IOException, InterruptedException {
        Path release = site.directory().resolve("n1/root/releases/" + NEXT_SERIES);
        if (!Files.exists(release)) {
            CondaEnvironment next = new CondaEnvironment(site, "rabbitmq-server", NEXT_SERIES);
            try {
                next.prepare();
            } catch (Unavailable e) {
                abort(String.valueOf(e.getMessage()));
            }
            Files.createSymbolicLink(release, next.prefix().resolve("lib/rabbitmq"));
        }
        return run(
                site,
                stage.rota().program("rota-agent"),
                "try",
                "rabbitmq",
                "--phase=check",
                "--yes",
                "--set=release.previous=" + stage.product().defaultTarget(),
                "--set=release.version=" + NEXT_SERIES,
                "--config=" + site.directory().resolve("rota/n1.yaml"));
    }

    private static Processes.Outcome run(Site site, String... command) throws IOException, InterruptedException {
        return site.processes().run(List.of(command), site.directory(), Scene.LONG);
    }

    static Map<String, Long> processes(Product product, Path directory) {
        Map<String, Long> processes = new TreeMap<>();
        List<String> nodes = product.nodes();
        nodes.forEach(node -> Processes.handleIn(directory.resolve(node).resolve("rabbitmq.pid"))
                .ifPresent(process -> processes.put(node, process.pid())));
        return processes;
    }
}
