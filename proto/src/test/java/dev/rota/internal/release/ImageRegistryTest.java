package dev.rota.internal.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rota.contract.text.Digest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Resolving a tag against a registry on loopback. */
class ImageRegistryTest {
    private static final String MANIFEST = "{\"schemaVersion\": 2}";
    private static final String DIGEST = "@sha256:" + Digest.sha256(MANIFEST.getBytes(UTF_8));
    private static final String PATH = "/v2/team/shop/manifests/1.0";

    @TempDir
    private Path home;

    private HttpServer server;
    private String host;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        host = "127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(body.getBytes(UTF_8));
        exchange.close();
    }

    private static String authorization(HttpExchange exchange) {
        return String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
    }

    private void protect(String challenge, String accepted) {
        server.createContext(PATH, exchange -> {
            exchange.getResponseHeaders().set("WWW-Authenticate", challenge);
            send(exchange, authorization(exchange).equals(accepted) ? 200 : 401, MANIFEST);
        });
    }

    private void logIn() throws IOException {
        Files.writeString(home.resolve("config.json"), "{\"auths\": {\"" + host + "\": {\"auth\": \"YTpi\"}}}");
    }

    private String pin() throws IOException {
        return new ImageRegistry(Map.of("DOCKER_CONFIG", home.toString())).pin(host + "/team/shop:1.0");
    }

    @Test
    void aTokenIsFetchedWithTheLoginOfThisHost() throws IOException {
        protect(
                "Bearer realm=\"http://" + host + "/token\",service=\"hub\",scope=\"repository:team/shop:pull\"",
                "Bearer t");
        server.createContext("/token", exchange -> {
            boolean right = authorization(exchange).equals("Basic YTpi")
                    && exchange.getRequestURI().getQuery().equals("service=hub&scope=repository:team/shop:pull");
            send(exchange, 200, "{\"token\": \"" + (right ? "t" : "anonymous") + "\"}");
        });
        assertThatThrownBy(this::pin).hasMessageContaining("does not permit it");
        logIn();
        assertThat(pin()).isEqualTo(host + "/team/shop:1.0" + DIGEST);
    }

    @Test
    void basicAuthenticationNeedsALogin() throws IOException {
        protect("Basic realm=\"registry\"", "Basic YTpi");
        assertThatThrownBy(this::pin).hasMessageContainingAll("docker --config", " login " + host);
        logIn();
        assertThat(pin()).endsWith(DIGEST);
    }

    @Test
    void aLoginDoesNotFollowARedirectToAnotherOrigin() throws IOException {
        logIn();
        server.createContext(PATH, exchange -> {
            exchange.getResponseHeaders()
                    .set("Location", "http://localhost:" + server.getAddress().getPort() + "/blob");
            send(exchange, authorization(exchange).equals("null") ? 401 : 307, "");
        });
        server.createContext(
                "/blob", exchange -> send(exchange, authorization(exchange).equals("null") ? 200 : 400, MANIFEST));
        assertThat(pin()).endsWith(DIGEST);
    }

    @Test
    void aGatewayRedirectsToARegistryWithItsOwnTokens() throws IOException {
        logIn();
        String back = "http://localhost:" + server.getAddress().getPort();
        server.createContext(PATH, exchange -> {
            exchange.getResponseHeaders().set("Location", back + "/v2/back");
            send(exchange, 307, "");
        });
        server.createContext("/v2/back", exchange -> {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer realm=\"" + back + "/token\"");
            boolean accepts = String.valueOf(exchange.getRequestHeaders().getFirst("Accept"))
                    .contains("image.index");
            send(exchange, !authorization(exchange).equals("Bearer null") ? 401 : accepts ? 200 : 404, MANIFEST);
        });
        server.createContext(
                "/token", exchange -> send(exchange, 200, "{\"token\": \"" + authorization(exchange) + "\"}"));
        assertThat(pin()).endsWith(DIGEST);
    }

    @ParameterizedTest
    @CsvSource({
        "404, {}, no such image or tag",
        "429, {}, rate limit",
        "200, {}, not the manifest",
        "200, <a b>, cannot resolve"
    })
    void anyOtherAnswerIsNoDigest(int status, String body, String message) {
        server.createContext(PATH, exchange -> send(exchange, status, body));
        assertThatThrownBy(this::pin).hasMessageContaining(message);
    }

    @Test
    void aGivenDigestNeedsNoRegistry() throws IOException {
        assertThat(new ImageRegistry(Map.of()).pin("http://" + host + "/shop:1.0" + DIGEST))
                .isEqualTo(host + "/shop:1.0" + DIGEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "shop", "Shop:1", "host:5000/shop", "shop:1@sha256:ab", "http://shop:1", "shop:1 x"})
    void aReferenceNeedsANameAndATag(String reference) {
        assertThatThrownBy(() -> ImageRegistry.check(reference)).hasMessageContaining("--image takes NAME:TAG");
    }
}
