package dev.rota.e2e;

import dev.rota.demo.Processes;
import dev.rota.demo.rabbitmq.RabbitProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The census of real RabbitMQ on Mnesia and on Khepri, while queues, exchanges, users and messages come and go. */
@Tag("quorum")
@Isolated("its tools start Erlang VMs, which starve the agents of a second cluster on two cores")
class RabbitCensusIT {
    private static final String[] KINDS = {"member", "permission", "plugin", "policy"};
    private static final Map<String, String> GUEST = Map.of("Authorization", "Basic Z3Vlc3Q6Z3Vlc3Q=");

    @Test
    void onlyAPluginThatIsGoneHoldsARollout(@TempDir Path directory) throws IOException, InterruptedException {
        try (var scene = Scene.started(directory, site -> RabbitProduct.fromTarballs(site, "3.13.7", "4.2.5"));
                Churn churn = new Churn(
                        scene,
                        scene.product().nodes().stream()
                                .map(scene.product()::api)
                                .toList(),
                        GUEST)) {
            create(churn, "orders", "quorum");
            create(churn, "reports", "classic");
            churn.send("PUT", "/policies/%2F/limit", "{\"pattern\":\"^orders\",\"definition\":{\"max-length\":1000}}");
            churn.start(i -> createWithMessages(churn, "t" + i), i -> delete(churn, "t" + i));

            churn.assertUnheld(scene.planned("restart", "queues"), "soft", KINDS);
            churn.assertUnheld(scene.planned("restart", "queues", "--mode", "full-stop"), "full-stop", KINDS);
            churn.assertUnheld(scene.plan("4.2.5", "--defer-finalize"), "soft", KINDS);
            // RabbitMQ's migration to Khepri can fail if a user is deleted meanwhile.
            churn.finalizeAtRest();
            churn.assertUnheld(scene.planned("restart", "queues", "--mode", "full-stop"), "full-stop", KINDS);
            churn.assertUnheld(scene.planned("restart", "queues"), "soft", KINDS);

            enableUntilTheRestart(directory.resolve("n1"), "rabbitmq_shovel");
            churn.assertRestartLoses("plugin rabbitmq_shovel");
        }
    }

    /** As if configuration management had put its own list of plugins back. */
    private static void enableUntilTheRestart(Path node, String plugin) throws IOException, InterruptedException {
        String listed = Files.readString(node.resolve("enabled_plugins"));
        try (Processes processes = new Processes(node.resolve("commands"))) {
            List<String> enable = List.of(node.resolve("bin/rabbitmq-plugins").toString(), "enable", plugin);
            processes.run(enable, node, Scene.LONG).orThrow("rabbitmq-plugins");
        }
        Files.writeString(node.resolve("enabled_plugins"), listed);
    }

    private static void create(Churn churn, String name, String type) throws IOException, InterruptedException {
        churn.send("PUT", "/users/" + name, "{\"password\":\"secret\",\"tags\":\"\"}");
        churn.send("PUT", "/permissions/%2F/" + name, "{\"configure\":\"\",\"write\":\".*\",\"read\":\".*\"}");
        churn.send("PUT", "/exchanges/%2F/" + name, "{\"type\":\"fanout\",\"durable\":true}");
        churn.send(
                "PUT", "/queues/%2F/" + name, "{\"durable\":true,\"arguments\":{\"x-queue-type\":\"" + type + "\"}}");
        churn.send("POST", "/bindings/%2F/e/" + name + "/q/" + name, "{}");
    }

    private static void createWithMessages(Churn churn, String name) throws IOException, InterruptedException {
        create(churn, name, "classic");
        for (int message = 0; message < 4; message++) {
            churn.send("POST", "/exchanges/%2F/orders/publish", """
                    {"properties":{"delivery_mode":2},"routing_key":"","payload":"hello","payload_encoding":"string"}""");
        }
    }

    private static void delete(Churn churn, String name) throws IOException, InterruptedException {
        for (String kind : List.of("/queues/%2F/", "/exchanges/%2F/", "/users/")) {
            churn.send("DELETE", kind + name, "");
        }
        churn.send("POST", "/queues/%2F/orders/get", """
                {"count":8,"ackmode":"ack_requeue_false","encoding":"auto"}""");
    }
}
