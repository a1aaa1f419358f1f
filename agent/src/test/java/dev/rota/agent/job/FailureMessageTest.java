package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failed step's message is its root cause. Runs real processes. */
class FailureMessageTest {
    @TempDir
    Path dir;

    @Test
    void aServerWithABadExecutableFormatExits() throws IOException {
        Path server = Files.write(dir.resolve("server"), new byte[] {0x7f, 'E', 'L', 'F', 0, 0, 0, 0});
        Files.setPosixFilePermissions(server, PosixFilePermissions.fromString("rwxr-xr-x"));

        StepResult result = run("""
                - service: {start: ["${root}/server"], pid: "${root}/pid", log: "${root}/log"}
                  alive: [{process: {pid: "${root}/pid", runs: true}}]
                  until: [{version: "3.4.24"}]
                """);

        assertThat(result.getMessage()).isEqualTo("the process exited (Exec format error)");
        assertThat(result.getCode()).isEqualTo("NOT_PROVEN");
        assertThat(result.getOutputTail()).contains(server.toString(), "Exec format error");
    }

    @Test
    void aServerThatOnlyAnswersErrorsHasStalled() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        server.start();
        try {
            StepResult result = run("""
                    - wait: true
                      until: [{http: {get: "http://127.0.0.1:%d/"}}]
                      stalled: 1s
                    """.formatted(server.getAddress().getPort()));

            assertThat(result.getMessage()).contains("found 503; it has answered only errors for 1", "no progress");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void withoutAGuardATimeOutNamesTheLastErrorInTheLog() throws IOException {
        Files.writeString(dir.resolve("server"), "echo 'cannot bind port 80'; echo bye");

        StepResult result = run("""
                - service: {start: [sh, "${root}/server"], pid: "${root}/pid", log: "${root}/log"}
                  until: [{file: "${root}/ready"}]
                  within: 2s
                """);

        assertThat(result.getMessage()).endsWith("; last error in the log: cannot bind port 80)");
    }

    @Test
    void anErrorOfAnEarlierRunIsNotTheCause() throws IOException {
        Files.writeString(dir.resolve("log"), "serving\n".repeat(1000) + "error: socket closed\n");

        StepResult result = run("""
                - service: {start: [echo, "VERSION names no release"], pid: "${root}/pid", log: "${root}/log"}
                  alive: [{process: {pid: "${root}/pid", runs: true}}]
                  until: [{file: "${root}/ready"}]
                """);

        assertThat(result.getMessage()).isEqualTo("the process exited (VERSION names no release)");
    }

    @Test
    void theWrongVersionRuns() throws IOException {
        Files.writeString(dir.resolve("version"), "23.01-1\n");
        String recipe = """
                format: 1
                recipe: files
                version: {detect: {run: [cat, "${root}/version"], capture: '(?<version>\\S+)'}}
                path: {rule: direct}
                parameters: {root: {about: Where everything is.}}
                members: none
                installed: "${root}/current"
                health: [{file: "${root}"}]
                phases:
                  stop: {do: [{wait: true, until: [{version: "24.12"}], within: 1s}]}
                """;

        StepResult result =
                run(new Scene(dir, RecipeLoader.load(recipe, "files.yaml"), Map.of("root", dir.toString())));

        assertThat(result.getMessage()).matches("expected version 24\\.12, found 23\\.01-1 \\(waited [0-9.]+s\\)");
        assertThat(result.getCode()).isEqualTo("NOT_PROVEN");
    }

    @Test
    void withoutALogTheActionsOwnOutputExplainsTheExit() throws IOException {
        StepResult result = run("""
                - run: [echo, "error: from an earlier action"]
                - run: [echo, "port 80 is taken"]
                  alive: [{process: {pid: "${root}/pid", runs: true}}]
                  until: [{file: "${root}/ready"}]
                """);

        assertThat(result.getMessage()).isEqualTo("the process exited (port 80 is taken)");
    }

    @Test
    void aFailedCommandGivesItsErrorLineAndExitCode() throws IOException {
        Files.writeString(dir.resolve("script"), "echo copying; echo 'error: the disk is read-only'; echo bye; exit 3");

        StepResult result = run("- run: [sh, \"${root}/script\"]\n");

        assertThat(result.getMessage()).isEqualTo("the disk is read-only ('sh " + dir + "/script' exited with code 3)");
        assertThat(result.getCode()).isEqualTo("EXIT_STATUS");
        assertThat(result.getOutputTail()).contains("copying", "bye");
    }

    @Test
    void theOutputOfAFailedConditionIsKeptAsEvidence() throws IOException {
        Files.writeString(dir.resolve("script"), "seq 30000; echo 'error: no quorum'; echo 'n2 is down'; exit 1");

        StepResult result = run("- {run: [echo, joining], until: [{run: [sh, \"${root}/script\"]}], within: 1s}\n");

        assertThat(result.getMessage()).startsWith("no quorum ('sh ");
        assertThat(result.getOutputTail()).contains("joining", "n2 is down");
    }

    private StepResult run(String actions) throws IOException {
        return run(new Scene(dir, actions));
    }

    private static StepResult run(Scene scene) throws IOException {
        try (scene) {
            scene.jobs().run(scene.order());
            await().atMost(Duration.ofSeconds(30)).until(() -> !scene.results.isEmpty());
            return scene.results.get(0);
        }
    }
}
