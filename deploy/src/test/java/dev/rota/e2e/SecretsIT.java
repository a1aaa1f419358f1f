package dev.rota.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants secrets in an agent and a coordinator, lets things fail, and searches everything that they show or store. */
@Tag("engine")
class SecretsIT {
    /** Every planted secret contains this, and no encoding but base64 changes it. */
    private static final String CORE = "Pl4nted";

    private static final String PASSWORD = CORE + " p@ss/\"wörd";
    private static final String BASIC = Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(UTF_8));

    private static final String RECIPE = """
            format: 1
            recipe: sample
            clustered: false
            version: {detect: {run: [echo, "1.0"], capture: '(?<version>.+)'}}
            path: {rule: direct}
            manual: [{what: "check the password ${password}"}]
            parameters:
              root: {}
              password: {secret: true}
              token: {secret: true}
              cookie: {secret: true, default: ""}
            environment: {PW: "${password}", ROOT: "${root}"}
            secrets: [{file: "${root}/db.conf", each: '^password=(?<value>.+)$'}]
            discover: {run: [cat, "${root}/cookie"], each: '^(?<name>\\w+)=(?<value>.*)$'}
            survey: {run: [echo, "warning=cookie ${cookie} is old\\ndsn=u:${password}@db"], each: '^(?<name>\\w+)=(?<value>.*)$'}
            health: [{run: [sh, "${script.health}", "--token=${token}"]}]
            installed: "${root}/current"
            phases:
              stage: {do: [{fetch: artifact}]}
              stop: {do: [{title: "log in with ${token}", run: [sh, "${script.login}", "--password=${password}"]}]}
              install: {do: [{run: ["true"]}]}
              start: {do: [{run: ["true"]}]}
            scripts:
              health: |
                [ ! -e "$ROOT/sick" ] || { echo "sick with $1"; exit 1; }
              login: |
                printf 'split: %.7s' "$PW"; sleep 0.6; echo "${PW#???????}"
                echo "basic: $(printf 'admin:%s' "$PW" | base64)"
                cat "$ROOT/db.conf"
                echo "access denied for $1"
                exit 1
            """;

    private static final List<String> COMMANDS = List.of(
            "status",
            "nodes",
            "why CLUSTER",
            "why n1",
            "logs CLUSTER",
            "rollouts show CLUSTER",
            "rollouts report CLUSTER",
            "doctor",
            "audit",
            "notifications");

    private final StringBuilder shown = new StringBuilder();

    @TempDir
    Path dir;

    @Test
    void noOutputAndNoCoordinatorFileHoldsAPlantedSecret() throws IOException, InterruptedException, Unavailable {
        Path recipes = Files.createDirectory(dir.resolve("recipes"));
        Files.writeString(recipes.resolve("sample.yaml"), RECIPE);
        Path repository = Path.of(System.getProperty("rota.repository")).toRealPath();
        HttpServer echo = echoServer();
        try (Stage stage = new Stage(repository, dir, "sample", 1, Optional.of(recipes))) {
            Installation rota = stage.rota();
            String cluster = stage.product().cluster();
            stage.product().prepare();
            rota.prepare();
            Path root = plantInAgent();
            plantInCoordinator(cluster, "http://127.0.0.1:" + echo.getAddress().getPort());
            rota.start();
            rota.addRelease(stage.product().releases().stream()
                            .filter(release -> release.version().equals("1.1"))
                            .findFirst()
                            .orElseThrow())
                    .orThrow("rota releases add");

            JsonObject plan = rota.plan("1.1");
            shown.append(plan);
            assertThat(plan.toString()).contains("cookie *** is old", "check the password");
            assertThat(run(rota, "apply " + Json.text(plan, "id") + " --wait")).contains("check the password");
            run(rota, "rollouts confirm " + cluster + " --all");
            await().atMost(Scene.LONG).until(() -> run(rota, "why " + cluster).contains("denied for --password=***"));
            Files.createFile(root.resolve("sick"));
            await().atMost(Scene.LONG)
                    .until(() -> run(rota, "nodes --output json").contains("sick with"));
            for (String command : COMMANDS) {
                run(rota, command.replace("CLUSTER", cluster));
                run(rota, command.replace("CLUSTER", cluster) + " --output json");
            }
            assertThat(run(rota, "notifications test hook")).contains("no ***");
            assertThat(shown).contains("split: ***", "password=***", "log in with ***", "sick with --token=***");
            assertNoSecret("the output of rota", shown.toString());

            rota.stopAgent("n1");
            rota.killCoordinator();
            assertThat(snapshot(rota)).contains("denied for --password=***").doesNotContain(CORE);
            assertThat(search(rota.data())).contains("denied for --password=***");
            assertThat(search(dir.resolve("log"))).contains("denied for --password=***");
            assertThat(search(rota.jobs("n1").resolveSibling("log"))).contains("denied for --password=***");
            assertPrivateIfSecret(rota.jobs("n1").resolveSibling(""));
        } finally {
            echo.stop(0);
        }
    }

    /** Refuses every request and quotes its path and its credentials. */
    private static HttpServer echoServer() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = ("no " + exchange.getRequestURI() + " for "
                            + exchange.getRequestHeaders().getFirst("Authorization"))
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(403, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return server;
    }

    private Path plantInAgent() throws IOException {
        Path root = Files.createDirectory(dir.resolve("product"));
        Files.writeString(root.resolve("cookie"), "cookie=" + CORE + "COOKIE\n");
        Files.writeString(root.resolve("db.conf"), "password=db-" + CORE + "\n");
        Path password = Files.writeString(root.resolve("password"), PASSWORD + "\r\n");
        Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
        Path file = dir.resolve("rota/n1.yaml");
        JsonObject config = Json.parse(Files.readString(file));
        config.add("parameters", Json.parse("""
                {"root": "%s", "password": {"file": "%s"}, "token": "t0ken-%s"}""".formatted(root, password, CORE)));
        Files.writeString(file, config.toString());
        return root;
    }

    private void plantInCoordinator(String cluster, String url) throws IOException {
        Path file = dir.resolve("rota/coordinator.yaml");
        JsonObject config = Json.parse(Files.readString(file));
        String headers = "\"headers\": {\"Authorization\": \"Bearer header-" + CORE + "\"}";
        config.add("notifications", Json.parse("""
                {"hook": {"url": "%s/hooks/path-%s", %s}}""".formatted(url, CORE, headers)));
        Json.object(Json.object(config, "clusters"), cluster).add("probe", Json.parse("""
                {"http": "%s/probe", %s}""".formatted(url, headers)));
        Files.writeString(file, config.toString());
    }

    private String run(Installation rota, String command) throws IOException, InterruptedException {
        var outcome = rota.rota(command.split(" ", -1));
        assertThat(outcome.exit()).as("rota %s: %s", command, outcome.output()).isNotEqualTo(2);
        shown.append(outcome.output());
        return outcome.output();
    }

    /** The journal is too short to have a snapshot, but a backup has one. */
    private String snapshot(Installation rota) throws IOException, InterruptedException {
        Path backup = dir.resolve("backup.tar");
        Path config = dir.resolve("rota/coordinator.yaml");
        Process process = new ProcessBuilder(
                        rota.program("rota-coordinator"),
                        "backup",
                        "--config",
                        config.toString(),
                        "--out",
                        backup.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return inflated(Files.readAllBytes(backup));
    }

    /** Checks every file below a directory, and returns all that was read. */
    private static String search(Path directory) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path file : files(directory)) {
            String content = content(file);
            assertNoSecret(file.toString(), content);
            all.append(content);
        }
        return all.toString();
    }

    private static void assertPrivateIfSecret(Path directory) throws IOException {
        List<String> modes = new ArrayList<>();
        for (Path file : files(directory)) {
            if (content(file).contains(CORE)) {
                modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
        }
        assertThat(modes).containsOnly("rw-------");
    }

    private static void assertNoSecret(String where, String content) {
        assertThat(content.lines().filter(line -> line.contains(CORE) || line.contains(BASIC.substring(8, 20))))
                .as(where)
                .isEmpty();
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static String content(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        return new String(bytes, ISO_8859_1) + inflated(bytes);
    }

    /** The content of every zlib stream in the bytes, which is how snapshots are stored. */
    private static String inflated(byte[] bytes) {
        String raw = new String(bytes, ISO_8859_1);
        StringBuilder content = new StringBuilder();
        for (int at = raw.indexOf("x\u009c"); at >= 0; at = raw.indexOf("x\u009c", at + 1)) {
            try (var in = new InflaterInputStream(new ByteArrayInputStream(bytes, at, bytes.length - at))) {
                content.append(new String(in.readAllBytes(), ISO_8859_1));
            } catch (IOException notAStream) {
                // The two bytes of the header also occur by chance.
            }
        }
        return content.toString();
    }
}
