package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.sun.net.httpserver.HttpServer;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import dev.rota.demo.standin.Tools;
import dev.rota.load.api.ApiClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The action {@code proxy} with real proxies, and clients that notice everything. */
@Tag("web")
class ProxyIT {
    private static final Duration WITHIN = Duration.ofSeconds(30);
    private static final String PAGE = "<p>Back at noon.</p>";

    private final Path directory;
    private final Processes processes;
    private final Tools tools;
    private final Path repository =
            Path.of(System.getProperty("rota.repository")).toRealPath();
    private final Ports ports = new Ports();
    private final int haproxy = ports.next();
    private final int nginx = ports.next();
    private final int statistics = ports.next();
    private final int sticky = ports.next();
    private final int socket = ports.next();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Backend> backends = new ArrayList<>();
    private final AtomicBoolean asking = new AtomicBoolean(true);
    private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong answers = new AtomicLong();

    ProxyIT(@TempDir Path directory) throws IOException {
        this.directory = directory.toRealPath();
        this.processes = new Processes(directory);
        this.tools = new Tools(new Site(repository, directory, 2, ports, processes));
    }

    /** A server that takes a moment for each request. */
    private final class Backend {
        private final int port = ports.next();
        private final AtomicLong requests = new AtomicLong();
        private HttpServer server = start();

        private HttpServer start() throws IOException {
            HttpServer fresh = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 128);
            fresh.setExecutor(threads);
            fresh.createContext("/", exchange -> {
                requests.incrementAndGet();
                exchange.getRequestBody().readAllBytes();
                takeTime();
                exchange.sendResponseHeaders(200, 2);
                exchange.getResponseBody().write("ok".getBytes(StandardCharsets.UTF_8));
                exchange.close();
            });
            fresh.start();
            return fresh;
        }

        private Backend() throws IOException {}

        private static void takeTime() {
            try {
                TimeUnit.MILLISECONDS.sleep(20);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @BeforeEach
    void start() throws IOException, InterruptedException {
        try {
            tools.prepare();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        backends.add(new Backend());
        backends.add(new Backend());
        write("maintenance.html", PAGE);
        write("maintenance.map", "");
        write("page.conf", "");
        write("servers.conf", """
                server 127.0.0.1:%d max_fails=0;
                server 127.0.0.1:%d weight=1 max_fails=0;
                """.formatted(backends.get(0).port, backends.get(1).port));
        write("haproxy.cfg", """
                global
                  stats socket ipv4@127.0.0.1:SOCKET level admin
                defaults
                  mode http
                  timeout connect 2s
                  timeout client 30s
                  timeout server 30s
                frontend web
                  bind 127.0.0.1:HAPROXY
                  default_backend web
                listen statistics
                  bind 127.0.0.1:STATISTICS
                  stats uri /stats
                  stats auth rota:secret
                  stats admin if { path /stats }
                backend web
                  http-request return status 503 content-type text/html file DIR/maintenance.html if { be_name,map(DIR/maintenance.map) -m found }
                  server n1 127.0.0.1:FIRST check inter 100ms
                  server n2 127.0.0.1:SECOND check inter 100ms
                listen sticky
                  bind 127.0.0.1:STICKY
                  http-request set-header Cookie S=n1
                  cookie S insert indirect
                  server n1 127.0.0.1:FIRST check inter 100ms cookie n1
                  server n2 127.0.0.1:SECOND check inter 100ms cookie n2
                """);
        write("nginx.conf", """
                daemon off;
                user root;
                worker_processes 2;
                pid DIR/nginx.pid;
                error_log DIR/nginx.log;
                events {}
                http {
                  access_log off;
                  client_body_temp_path DIR/body;
                  proxy_temp_path DIR/proxy;
                  fastcgi_temp_path DIR/fastcgi;
                  uwsgi_temp_path DIR/uwsgi;
                  scgi_temp_path DIR/scgi;
                  upstream web { include DIR/servers.conf; }
                  server {
                    listen 127.0.0.1:NGINX;
                    include DIR/page.conf;
                    location / { proxy_pass http://web; }
                  }
                }
                """);
        write("proxies.yaml", """
                format: 1
                recipe: proxies
                version: {detect: {run: [echo, "1"], capture: '(?<version>.+)'}}
                path: {rule: direct}
                members: none
                health: [{file: /}]
                installed: /
                phases:
                  announce:
                    do:
                      - proxy: {haproxy: "127.0.0.1:SOCKET", backend: web, page: DIR/maintenance.map, do: maintenance}
                      - proxy: {nginx: DIR/page.conf, page: DIR/maintenance.html, program: [PROGRAM], do: maintenance}
                    undo:
                      - proxy: {haproxy: "127.0.0.1:SOCKET", backend: web, page: DIR/maintenance.map, do: ready}
                      - proxy: {nginx: DIR/page.conf, page: DIR/maintenance.html, program: [PROGRAM], do: ready}
                  drain:
                    do:
                      - proxy: {haproxy: "127.0.0.1:SOCKET", backend: web, server: n1, do: drain}
                      - proxy: {nginx: DIR/servers.conf, server: "127.0.0.1:FIRST", program: [PROGRAM], do: drain}
                  undrain:
                    do:
                      - proxy: {haproxy: "127.0.0.1:SOCKET", backend: web, server: n1, do: ready}
                        within: 3s
                      - proxy: {nginx: DIR/servers.conf, server: "127.0.0.1:FIRST", program: [PROGRAM], do: ready}
                """);
        launch("haproxy", "haproxy", "-f", directory.resolve("haproxy.cfg").toString());
        launch("nginx", nginx());
        for (int port : List.of(haproxy, nginx)) {
            Until.holds("port " + port + " answers", WITHIN, () -> ask(port).startsWith("200 "));
        }
    }

    private String[] nginx() {
        return new String[] {"nginx", "-c", directory.resolve("nginx.conf").toString(), "-p", directory.toString()};
    }

    private void launch(String name, String... words) throws IOException {
        List<String> command = new ArrayList<>(tools.command(words[0]));
        command.addAll(List.of(words).subList(1, words.length));
        processes.start(name, command, Map.of(), directory);
    }

    private void write(String name, String text) throws IOException {
        List<String> program = new ArrayList<>(tools.command("nginx"));
        program.addAll(List.of(nginx()).subList(1, nginx().length));
        Files.writeString(
                directory.resolve(name),
                text.replace("DIR", directory.toString())
                        .replace("PROGRAM", String.join(", ", program))
                        .replace("STATISTICS", String.valueOf(statistics))
                        .replace("STICKY", String.valueOf(sticky))
                        .replace("SOCKET", String.valueOf(socket))
                        .replace("HAPROXY", String.valueOf(haproxy))
                        .replace("NGINX", String.valueOf(nginx))
                        .replace("FIRST", String.valueOf(backends.get(0).port))
                        .replace("SECOND", String.valueOf(backends.get(1).port)));
    }

    @AfterEach
    void stop() throws InterruptedException {
        asking.set(false);
        threads.shutdown();
        assertThat(threads.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
        processes.close();
        backends.forEach(backend -> backend.server.stop(0));
    }

    private static String ask(int port) {
        try {
            ApiClient.Answer answer = new ApiClient(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), Duration.ofSeconds(10))
                    .post("/", "{}");
            return answer.status() + " " + answer.body();
        } catch (IOException e) {
            return String.valueOf(e);
        }
    }

    private void load(List<Integer> clients) {
        for (int port : clients) {
            threads.execute(() -> {
                while (asking.get()) {
                    String answer = ask(port);
                    answers.incrementAndGet();
                    if (!answer.equals("200 ok")) {
                        failures.add((port == nginx ? "nginx: " : "haproxy: ") + answer);
                    }
                }
            });
        }
    }

    private Processes.Outcome attempt(String phase, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                repository.resolve("deploy/bin/rota-agent").toString(),
                "try",
                directory.resolve("proxies.yaml").toString(),
                "--phase",
                phase,
                "--yes"));
        command.addAll(List.of(more));
        return processes.run(command, directory, Duration.ofMinutes(2));
    }

    @Test
    void aServerIsDrainedAndUndrainedAndNoRequestFails() throws IOException, InterruptedException {
        Backend first = backends.get(0);
        load(List.of(haproxy, haproxy, haproxy, nginx, nginx, nginx));
        Until.holds("both are asked", WITHIN, () -> first.requests.get() > 20);

        attempt("drain").orThrow("drain");
        long then = first.requests.get();
        long answered = answers.get();
        first.server.stop(0);
        Until.holds("the other one serves", WITHIN, () -> answers.get() > answered + 100);
        assertThat(first.requests.get()).isEqualTo(then);

        assertThat(attempt("undrain").output()).contains("NOT_PROVEN", "haproxy's server web/n1 is DOWN");
        first.server = first.start();
        attempt("undrain").orThrow("undrain");
        Until.holds("it is asked again", WITHIN, () -> first.requests.get() > then + 20);

        assertThat(failures).isEmpty();
        assertThat(directory.resolve("servers.conf"))
                .hasContent("server 127.0.0.1:%d max_fails=0;\nserver 127.0.0.1:%d weight=1 max_fails=0;\n"
                        .formatted(first.port, backends.get(1).port));
    }

    @Test
    void theStatisticsPageChangesAndChecksAServer() throws IOException, InterruptedException {
        String secret = "Basic cm90YTpzZWNyZXQ=";
        assertThat(onStatisticsPage("stats", "Basic d3Jvbmc=", "drain"))
                .contains("401", "check 'authorization'")
                .doesNotContain("d3Jvbmc");
        assertThat(onStatisticsPage("stats", "Basic\\nd3Jvbmc=", "drain"))
                .contains("one line")
                .doesNotContain("d3Jvbmc");
        assertThat(onStatisticsPage("stats-read-only", secret, "drain")).contains("needs 'stats admin'");
        assertThat(onStatisticsPage("stats", secret, "drain", "maintenance", "check"))
                .contains("is MAINT, expected UP")
                .doesNotContain(secret);
        assertThat(onStatisticsPage("stats", secret, "ready", "check")).startsWith("exit 0");
    }

    private String onStatisticsPage(String path, String authorization, String... states)
            throws IOException, InterruptedException {
        StringBuilder recipe = new StringBuilder(Files.readString(directory.resolve("proxies.yaml"))
                .replaceFirst("(?s)phases:.*", "phases:\n  check:\n    do:\n"));
        for (String state : states) {
            recipe.append(
                    "      - {within: 2s, proxy: {haproxy: 'http://127.0.0.1:STATISTICS/%s', authorization: \"%s\", backend: web, server: n1, do: %s}}\n"
                            .formatted(path, authorization, state));
        }
        write("proxies.yaml", recipe.toString());
        Processes.Outcome outcome = attempt("check");
        return "exit " + outcome.exit() + "\n" + outcome.output();
    }

    @Test
    void aPageIsShownInsteadOfTheService() throws IOException, InterruptedException {
        attempt("announce").orThrow("announce");
        attempt("announce").orThrow("announce, once more");
        assertThat(ask(haproxy)).isEqualTo("503 " + PAGE);
        assertThat(ask(nginx)).isEqualTo("503 " + PAGE);

        attempt("announce", "--undo").orThrow("undo of announce");
        assertThat(ask(haproxy)).isEqualTo("200 ok");
        assertThat(ask(nginx)).isEqualTo("200 ok");
    }

    @Test
    void aConfigurationThatNginxRefusesIsNotLoadedAndTheFileIsAsItWas() throws IOException, InterruptedException {
        Path file = directory.resolve("servers.conf");
        String before = Files.readString(file);
        write("page.conf", "nonsense;");

        Processes.Outcome drain = attempt("drain");

        assertThat(drain.exit()).isEqualTo(1);
        assertThat(drain.output()).contains("nginx rejected its configuration", "unknown directive \"nonsense\"");
        assertThat(file).hasContent(before);
        assertThat(ask(nginx)).isEqualTo("200 ok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'127.0.0.1:SOCKET'",
                "'http://127.0.0.1:STATISTICS/stats', authorization: Basic cm90YTpzZWNyZXQ="
            })
    void busyStickyClientsLeaveADrainedServer(String admin) throws IOException, InterruptedException {
        write(
                "proxies.yaml",
                Files.readString(directory.resolve("proxies.yaml"))
                        .replaceFirst("(?s)phases:.*", """
                phases:
                  check: {do: [{within: 8s, proxy: {haproxy: %s, backend: sticky, server: n1, do: drain}}]}
                """.formatted(admin)));
        AtomicLong first = backends.get(0).requests;
        AtomicLong second = backends.get(1).requests;
        long idle = second.get();
        load(Collections.nCopies(8, sticky));
        Until.holds("the clients are served", WITHIN, () -> answers.get() > 20);
        assertThat(second).hasValue(idle);

        attempt("check").orThrow("drain");

        long drained = first.get();
        long answered = answers.get();
        Until.holds("the clients are still served", WITHIN, () -> answers.get() > answered + 50);
        assertThat(first).hasValue(drained);
        assertThat(failures).isEmpty();
    }
}
