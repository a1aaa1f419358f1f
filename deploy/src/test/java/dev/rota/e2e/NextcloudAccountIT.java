package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rota.demo.Processes.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The smoke test of Nextcloud's test account, against a server that refuses and throttles logins as Nextcloud 29 and 30 do. */
@Tag("web")
class NextcloudAccountIT {
    private static final String PASSWORD = "Basic cm90YTpyaWdodA==";
    private static final String TOKEN = "Bearer right";
    private static final String FILE = "notes/a #1?.txt";

    private final AtomicInteger refusedPasswords = new AtomicInteger();
    private volatile String quota = "<quota><free>-3</free></quota>";
    private volatile int fileStatus = 200;
    private RecipeCommands commands;
    private HttpServer server;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/ocs/v2.php/cloud/capabilities", exchange -> {
            int delay = refusedPasswords.get() == 0 ? 0 : 100 << refusedPasswords.get();
            send(exchange, 200, "<bruteforce>\n <delay>" + delay + "</delay>\n</bruteforce>");
        });
        server.createContext("/ocs/v2.php/cloud/user", exchange -> afterLogin(exchange, 200, quota));
        server.createContext("/remote.php/webdav/" + FILE, exchange -> afterLogin(exchange, fileStatus, "text"));
        server.start();
        commands = new RecipeCommands(directory);
        commands.program("php", commands.tools().php());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aWrongPasswordIsNotSentAgainAndAgain() throws IOException, InterruptedException {
        for (int i = 0; i < 8; i++) {
            Outcome outcome = smoke("Basic cm90YTp3cm9uZw==", FILE);
            assertThat(outcome.exit()).isEqualTo(1);
            assertThat(outcome.output())
                    .containsPattern("401|the login was refused")
                    .as("another item would be a new failure")
                    .doesNotContain("failed: ");
        }
        assertThat(refusedPasswords).hasValueBetween(1, 2);
    }

    @Test
    void aPasswordIsSentOnlyUntilLoginsSlowDown() throws IOException, InterruptedException {
        refusedPasswords.set(5);
        assertThat(smoke(PASSWORD, FILE).output()).contains("occ security:bruteforce:reset");
        assertThat(smoke(TOKEN, FILE).exit()).isZero();

        refusedPasswords.set(4);
        assertThat(smoke(PASSWORD, FILE).exit()).isZero();
    }

    @Test
    void aWrongTokenIsReportedAsRefused() throws IOException, InterruptedException {
        Outcome outcome = smoke("Bearer wrong", "");
        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.output()).contains("401");
    }

    @Test
    void onlyTheFileShowsThatTheStorageIsUnreadable() throws IOException, InterruptedException {
        fileStatus = 503;
        assertThat(smoke(TOKEN, "").exit()).isZero();
        Outcome outcome = smoke(TOKEN, "/" + FILE);
        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.output()).startsWith("failed: file: ").contains("503");
    }

    @Test
    void anEmptyQuotaMeansThatTheFileCacheIsUnreadable() throws IOException, InterruptedException {
        quota = "<quota/>";
        assertThat(smoke(TOKEN, "").exit()).isEqualTo(1);
    }

    private Outcome smoke(String authorization, String file) throws IOException, InterruptedException {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        return commands.smoke(
                "nextcloud",
                "storage of the test account",
                Map.of("url", url, "test_authorization", authorization, "test_file", file));
    }

    private void afterLogin(HttpExchange exchange, int status, String body) throws IOException {
        String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        if (authorization.equals(PASSWORD) || authorization.equals(TOKEN)) {
            send(exchange, status, body);
        } else if (authorization.startsWith("Basic ")) {
            refusedPasswords.incrementAndGet();
            send(exchange, 401, "");
        } else if ("text/html".equals(exchange.getRequestHeaders().getFirst("Accept"))) {
            exchange.getResponseHeaders().set("Location", "/login");
            send(exchange, 303, "");
        } else {
            send(exchange, 401, "");
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }
}
