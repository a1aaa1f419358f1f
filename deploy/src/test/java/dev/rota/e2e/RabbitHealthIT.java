package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recipe's checks of health and of mirrored queues, evaluated by a real Erlang on stand-ins for RabbitMQ's modules. */
@Tag("quorum")
class RabbitHealthIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("rota.repository", ".."));
    private static final String RABBITMQCTL = """
            for expression; do :; done
            exec "$0" -noshell -eval "io:format(\\"~p~n\\", [begin ${expression%.} end]), halt()."
            """;

    private final Recipe recipe = Recipes.load(null).find("rabbitmq").orElseThrow();
    private final Path directory;

    RabbitHealthIT(@TempDir Path directory) {
        this.directory = directory;
    }

    /** RabbitMQ 4.3 has no {@code partitions/0}, like the first row. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            other() -> ok                 | 0 | ''
            partitions() -> []            | 0 | ''
            partitions() -> [rabbit2]     | 1 | network_partition
            partitions() -> exit(noproc)  | 1 | does not answer
            partitions() -> missing:f()   | 1 | does not answer
            """)
    void onlyTheAbsenceOfThePartitionQueryIsNoProblem(String monitor, int exit, String output)
            throws IOException, InterruptedException {
        Processes.Outcome health = query(
                "health",
                module("rabbit", "is_running() -> true"),
                module("rabbit_maintenance", "is_being_drained_local_read(_) -> false"),
                module("rabbit_alarm", "get_local_alarms() -> []"),
                module("rabbit_vhost_sup_sup", "check() -> []"),
                module("rabbit_node_monitor", monitor));

        assertThat(health.exit()).as(health.output()).isEqualTo(exit);
        assertThat(health.output()).contains(output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.13.7 | []           | 0  | ''
            3.13.7 | [orders]     | 69 | check_if_node_is_mirror_sync_critical
            3.13.7 | exit(noproc) | 1  | does not answer
            4.2.5  | missing:f()  | 0  | ''
            """)
    void theMirrorToolStartsOnlyForAQueueAtRisk(String version, String queues, int exit, String output)
            throws IOException, InterruptedException {
        Tools.program(directory, "rabbitmq-queues", List.of("sh", "-c", "echo \"$@\"; exit 69", "sh"));

        Processes.Outcome check = query(
                "mirrors-safe",
                module(
                        "rabbit",
                        "is_running() -> ok == application:load({application, rabbit, [{vsn, \"" + version + "\"}]})"),
                module(
                        "rabbit_amqqueue",
                        "list_local_mirrored_classic_without_synchronised_mirrors_for_cli() -> " + queues));

        assertThat(check.exit()).as(check.output()).isEqualTo(exit);
        assertThat(check.output()).contains(output);
    }

    private Processes.Outcome query(String command, String... modules) throws IOException, InterruptedException {
        Processes processes = new Processes(directory);
        CondaEnvironment erlang = new CondaEnvironment(
                new Site(REPOSITORY, directory, 1, new Ports(), processes), "rabbitmq-server", RabbitIT.NEXT_SERIES);
        try {
            erlang.prepare();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        Path bin = erlang.prefix().resolve("bin");
        List<String> compile = new ArrayList<>(List.of(bin.resolve("erlc").toString()));
        compile.addAll(List.of(modules));
        processes.run(compile, directory, Duration.ofMinutes(1)).orThrow("erlc");
        Tools.program(
                directory,
                "rabbitmqctl",
                List.of("sh", "-c", RABBITMQCTL, bin.resolve("erl").toString()));

        return processes.run(
                List.of("sh", script("node"), command),
                Map.of(
                        "ERL_FLAGS",
                        "-pa " + directory,
                        "ERL_CRASH_DUMP_BYTES",
                        "0",
                        "ROTA_COMMON",
                        script("common"),
                        "ROTA_SERVER",
                        script("server"),
                        "ROTA_STATE",
                        directory.toString(),
                        "ROTA_SBIN",
                        directory.toString(),
                        "ROTA_ERL_CALL",
                        "",
                        "ROTA_USER",
                        ""),
                directory,
                Duration.ofMinutes(1),
                line -> {});
    }

    private String module(String name, String function) throws IOException {
        return write(name + ".erl", "-module(" + name + ").\n-compile(export_all).\n" + function + ".\n");
    }

    private String script(String name) throws IOException {
        return write(name, Objects.requireNonNull(recipe.execution().scripts().get(name)));
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }
}
