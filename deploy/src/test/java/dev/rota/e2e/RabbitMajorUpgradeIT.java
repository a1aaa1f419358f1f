package dev.rota.e2e;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Processes;
import dev.rota.demo.rabbitmq.RabbitProduct;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Real RabbitMQ from 3.13 to 4.2, which lacks two things that the cluster uses. */
@Tag("quorum")
@Isolated("each query starts an Erlang VM, which starves the agents of a second cluster on two cores")
class RabbitMajorUpgradeIT {
    private static final String OLD = "3.13.7";
    private static final String NEW = "4.2.5";
    private static final String PLUGIN = "rabbitmq_delayed_message_exchange";
    private static final Optional<String> REAL_PLUGIN =
            Optional.ofNullable(System.getenv("ROTA_RABBITMQ_DELAYED_PLUGIN"));
    private static final int DELAY_MS = 2000;

    private final Path directory;

    RabbitMajorUpgradeIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void isHeldInCheckUntilNothingWouldBeLostAndThenLosesNoMessage()
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        try (var stage = Scene.started(directory, site -> RabbitProduct.fromTarballs(site, OLD, NEW))) {
            RabbitProduct product = stage.product();
            for (String node : product.nodes()) {
                addPlugin(node);
                run(node, "rabbitmq-plugins", "enable", PLUGIN);
            }
            if (REAL_PLUGIN.isPresent()) {
                assertDelayedDelivery(product);
            }
            run("n1", "rabbitmqctl", "set_policy", "mirrored", "^classic", "{\"ha-mode\": \"all\"}");
            Map<String, Long> before = RabbitIT.processes(product, directory);
            JsonObject plan = stage.rota().plan(NEW, "--stable", "0s");

            Processes.Outcome held = stage.rota().rota("apply", Json.text(plan, "id"), "--wait");

            assertThat(held.exit()).isEqualTo(Scene.HELD);
            assertThat(Json.text(stage.rota().rollout().getAsJsonObject("hold"), "phase"))
                    .isEqualTo("check");
            assertThat(held.output())
                    .containsIgnoringWhitespaces("would start without these enabled plugins: " + PLUGIN);
            if (REAL_PLUGIN.isPresent()) {
                assertDelayedDelivery(product);
            }
            for (String node : product.nodes()) {
                run(node, "rabbitmq-plugins", "disable", PLUGIN);
            }
            assertThat(retry(stage).output())
                    .containsIgnoringWhitespaces("has removed the feature classic_queue_mirroring");
            assertThat(product.verify(OLD)).isEmpty();
            assertThat(RabbitIT.processes(product, directory)).hasSize(3).isEqualTo(before);

            run("n1", "rabbitmqctl", "clear_policy", "mirrored");
            addIdleQueues(product);
            product.startLoad();
            retry(stage).orThrow("the upgrade");

            String leaders = run("n1", "rabbitmqctl", "list_queues", "--silent", "leader");
            LoadFigures load = product.stopLoad();
            System.out.println(load + " " + product.reportExtras());
            assertThat(Json.text(stage.rota().rollout(), "mode")).isEqualTo("soft");
            assertThat(load.requests()).isGreaterThan(100);
            assertThat(load.lostWrites()).isZero();
            assertThat(product.verify(NEW)).isEmpty();
            assertThat(product.disabledFlags()).isEmpty();
            assertThat(leaders.lines()
                            .collect(groupingBy(identity(), counting()))
                            .values())
                    .as(leaders)
                    .containsExactly(3L, 3L, 3L);
        }
    }

    /** Puts the plugin into the old release's own directory. The stand-in is an application without code. */
    private void addPlugin(String node) throws IOException {
        Path ebin =
                Files.createDirectories(directory.resolve(node + "/root/current/plugins/" + PLUGIN + "-3.13.0/ebin"));
        if (REAL_PLUGIN.isEmpty()) {
            Files.writeString(
                    ebin.resolve(PLUGIN + ".app"),
                    "{application, " + PLUGIN + ", [{vsn, \"3.13.0\"}, {modules, []}, {applications, [rabbit]}]}.\n");
            return;
        }
        try (Stream<Path> files = Files.list(Path.of(REAL_PLUGIN.get(), "ebin"))) {
            for (Path file : files.toList()) {
                Files.copy(file, ebin.resolve(file.getFileName()));
            }
        }
    }

    /** Publishes through an exchange of the plugin on each node, and removes the exchange. */
    private static void assertDelayedDelivery(RabbitProduct product)
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        for (String node : product.nodes()) {
            try (Connection connection = connect(product, node)) {
                Channel channel = connection.createChannel();
                channel.exchangeDeclare("later", "x-delayed-message", true, false, Map.of("x-delayed-type", "direct"));
                String queue = channel.queueDeclare().getQueue();
                channel.queueBind(queue, "later", node);
                CompletableFuture<Long> delivered = new CompletableFuture<>();
                channel.basicConsume(queue, true, (tag, message) -> delivered.complete(System.nanoTime()), tag -> {});
                AMQP.BasicProperties delayed = new AMQP.BasicProperties.Builder()
                        .headers(Map.of("x-delay", DELAY_MS))
                        .build();

                long sent = System.nanoTime();
                channel.basicPublish("later", node, delayed, new byte[1]);

                long ms = TimeUnit.NANOSECONDS.toMillis(delivered.get(1, TimeUnit.MINUTES) - sent);
                System.out.println(node + " delivered the delayed message after " + ms + " ms");
                // The plugin counts whole milliseconds.
                assertThat(ms).isGreaterThanOrEqualTo(DELAY_MS - 1);
                channel.exchangeDelete("later");
            }
        }
    }

    /** With the four of the load there are nine, which are balanced only if every node leads three. */
    private static void addIdleQueues(RabbitProduct product) throws IOException, TimeoutException {
        try (Connection connection = connect(product, "n1")) {
            Channel channel = connection.createChannel();
            for (int i = 1; i <= 5; i++) {
                channel.queueDeclare("idle-" + i, true, false, false, Map.of("x-queue-type", "quorum"));
            }
        }
    }

    private static Connection connect(RabbitProduct product, String node) throws IOException, TimeoutException {
        InetSocketAddress address = product.clients(node);
        return new ConnectionFactory().newConnection(List.of(new Address(address.getHostString(), address.getPort())));
    }

    private static Processes.Outcome retry(Scene<RabbitProduct> stage) throws IOException, InterruptedException {
        stage.rota().rota("rollouts", "retry", "queues").orThrow("retry");
        return stage.rota().rota("rollouts", "watch", "queues");
    }

    private String run(String node, String program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(directory.resolve(node + "/bin/" + program).toString()));
        command.addAll(List.of(arguments));
        try (Processes processes = new Processes(directory.resolve("commands"))) {
            Processes.Outcome outcome = processes.run(command, directory, Scene.LONG);
            outcome.orThrow(program);
            return outcome.output();
        }
    }
}
