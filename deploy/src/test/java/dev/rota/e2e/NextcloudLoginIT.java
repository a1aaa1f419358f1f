package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rota.contract.protocol.Phase;
import dev.rota.demo.Processes.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of Nextcloud's login page behind common web server configurations. */
@Tag("web")
class NextcloudLoginIT {
    private static final String PAGE = "<head data-requesttoken=x>";
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @TempDir
    private Path directory;

    private RecipeCommands commands;
    private HttpServer server;
    private volatile HttpHandler login = exchange -> send(exchange, 200, PAGE);

    @BeforeEach
    void start() throws IOException, InterruptedException {
        server = HttpServer.create(LOOPBACK, 0);
        server.createContext("/cloud/index.php/login", exchange -> login.handle(exchange));
        server.start();
        commands = new RecipeCommands(directory);
        commands.program("php", commands.tools().php());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static void send(HttpExchange exchange, int status, String bodyOrLocation) throws IOException {
        if (status / 100 == 3) {
            exchange.getResponseHeaders().set("Location", bodyOrLocation);
        }
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(bodyOrLocation.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    private Outcome run(Phase phase, String title) throws IOException, InterruptedException {
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/cloud/";
        return commands.execute("nextcloud", phase, false, title, Map.of("url", url));
    }

    private void recordReachability() throws IOException, InterruptedException {
        run(Phase.DRAIN, "record whether the login page is reachable").orThrow("recording");
    }

    private void assertCheck(int exit, String beginning) throws IOException, InterruptedException {
        Outcome outcome = run(Phase.VERIFY, "check the login page");
        assertThat(outcome.output()).startsWith(beginning);
        assertThat(outcome.exit()).isEqualTo(exit);
    }

    @ParameterizedTest
    @CsvSource({
        "401, Basic",
        "400, untrusted domain",
        "200, Fatal error",
        "302, https://localhost/sso",
        "301, /cloud/index.php/login"
    })
    void aBlockedPageFailsIfItWorkedBeforeAndIsNeverVerified(int status, String text)
            throws IOException, InterruptedException {
        recordReachability();
        assertCheck(0, "the login page answers 200");
        login = exchange -> send(exchange, status, text);
        assertCheck(1, "error: the login page");
        recordReachability();
        assertCheck(0, "warning: not verified");
    }

    @Test
    void nextcloudsOwnRedirectToSingleSignOnCounts() throws IOException, InterruptedException {
        login = exchange -> {
            exchange.getResponseHeaders().set("Set-Cookie", "oc_sessionPassphrase=x");
            send(exchange, 303, "https://localhost/sso?state=1");
        };
        assertCheck(0, "the login page redirects to https://localhost/sso");
    }

    @ParameterizedTest
    @CsvSource({"200, 0, the login page answers 200", "500, 1, error: the login page answers 500"})
    void aRedirectToATlsProxyIsFollowedOnThisNode(int status, int exit, String output)
            throws IOException, InterruptedException {
        String proxy = "localhost:" + server.getAddress().getPort();
        login = exchange -> send(exchange, 301, "https://" + proxy + "/cloud/login");
        server.createContext("/cloud/login", exchange -> {
            var headers = exchange.getRequestHeaders();
            boolean proxied =
                    proxy.equals(headers.getFirst("Host")) && "https".equals(headers.getFirst("X-Forwarded-Proto"));
            send(exchange, proxied ? status : 501, PAGE);
        });
        assertCheck(exit, output);
    }

    @Test
    void aRedirectToTheNodesTlsPortIsFollowed() throws IOException, InterruptedException, GeneralSecurityException {
        commands.run(List.of(
                        System.getProperty("java.home") + "/bin/keytool",
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=cloud",
                        "-keystore",
                        "keys",
                        "-storepass",
                        "secret"))
                .orThrow("keytool");
        char[] password = "secret".toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(directory.resolve("keys").toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer tls = HttpsServer.create(LOOPBACK, 0);
        tls.setHttpsConfigurator(new HttpsConfigurator(context));
        tls.createContext("/cloud/index.php/login", login);
        tls.start();
        try {
            login = exchange ->
                    send(exchange, 301, "https://localhost:" + tls.getAddress().getPort() + exchange.getRequestURI());
            assertCheck(0, "the login page answers 200");
        } finally {
            tls.stop(0);
        }
    }
}
