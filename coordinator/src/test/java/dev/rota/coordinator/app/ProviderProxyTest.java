package dev.rota.coordinator.app;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsServer;
import dev.rota.coordinator.config.ProviderSettings;
import dev.rota.coordinator.domain.access.CertificateOwners;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.web.oidc.IdentityProvider;
import dev.rota.coordinator.web.oidc.SignInAttempt;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.net.ProxySettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs in through a proxy on loopback that demands a password. */
class ProviderProxyTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket proxy = new ServerSocket(0, 10, LOOPBACK);
    private final String address = "rota:secret@127.0.0.1:" + proxy.getLocalPort();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> tunnels = new CopyOnWriteArrayList<>();
    private final HttpsServer server;
    private final List<X509Certificate> trusted;

    ProviderProxyTest(@TempDir Path directory) throws IOException, GeneralSecurityException {
        server = MockProvider.https(directory);
        trusted = List.of(RotaCertificates.parse(Files.readString(directory.resolve("trusted.pem"))));
    }

    @BeforeEach
    void start() {
        threads.execute(this::serve);
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        threads.shutdownNow();
        server.stop(0);
    }

    @Test
    void everyRequestGoesThroughTheProxy() throws Exception {
        signIn(new MockProvider(server), Map.of("https_proxy", address));

        assertThat(tunnels)
                .as("the metadata twice, the token and the keys")
                .hasSize(4)
                .containsOnly("CONNECT 127.0.0.1:" + server.getAddress().getPort() + " HTTP/1.1");
    }

    @Test
    void anExcludedProviderIsReachedDirectly() throws Exception {
        signIn(new MockProvider(server), Map.of("https_proxy", address, "no_proxy", "127.0.0.1"));

        assertThat(tunnels).isEmpty();
    }

    @Test
    void secretsWithoutTlsNeverReachTheProxy() throws Exception {
        signIn(new MockProvider(), Map.of("http_proxy", address));

        assertThat(tunnels).isEmpty();
    }

    private void signIn(MockProvider mock, Map<String, String> environment) throws Refusal {
        try (mock) {
            var settings = new ProviderSettings(
                    URI.create(mock.issuer()),
                    "rota",
                    MockProvider.SECRET,
                    List.of(),
                    "preferred_username",
                    "groups",
                    trusted,
                    Map.of("staff", RoleGrant.parse("viewer").orElseThrow()),
                    CertificateOwners.NONE);
            var provider = new IdentityProvider(Optional.of(settings), new ProxySettings(environment));
            var attempt = new SignInAttempt("secret", URI.create("https://rota.example/oidc/callback"));
            String callback = mock.authorize(provider.begin(attempt).toString());
            Map<String, String> answer = Map.of("code", "1", "state", callback.replaceFirst(".*state=", ""));

            assertThat(provider.finish(attempt, name -> answer.getOrDefault(name, ""))
                            .name())
                    .isEqualTo("oidc:dev");
        }
    }

    private void serve() {
        while (!proxy.isClosed()) {
            try (Socket client = proxy.accept()) {
                tunnel(client);
            } catch (IOException e) {
                // Either end may close first.
            }
        }
    }

    private void tunnel(Socket client) throws IOException {
        List<String> head = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
        if (head.stream().noneMatch("Proxy-Authorization: Basic cm90YTpzZWNyZXQ="::equalsIgnoreCase)) {
            client.getOutputStream()
                    .write("HTTP/1.1 407 No\r\nProxy-Authenticate: Basic realm=\"p\"\r\nConnection: close\r\n\r\n"
                            .getBytes(US_ASCII));
            return;
        }
        tunnels.add(head.get(0));
        try (Socket provider = new Socket(LOOPBACK, server.getAddress().getPort())) {
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
            var unused = threads.submit(() -> provider.getInputStream().transferTo(client.getOutputStream()));
            client.getInputStream().transferTo(provider.getOutputStream());
        }
    }
}
