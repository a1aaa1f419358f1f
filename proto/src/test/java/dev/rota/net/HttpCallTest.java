package dev.rota.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the client sends and reads, byte for byte. */
class HttpCallTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int MAX_BYTES = 1000;
    private static final String OK = "HTTP/1.1 204 No Content\r\n\r\n";
    private static final String HINTS = "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n";

    private final List<String> request = new CopyOnWriteArrayList<>();

    private HttpCall.Response exchange(String method, String path, String response) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var unused = CompletableFuture.runAsync(() -> answer(server, response));
            URI url = URI.create("http://127.0.0.1:" + server.getLocalPort() + path);
            return new HttpCall(method, url, Map.of(), ProxySettings.Route.DIRECT, LIMIT)
                    .send(Optional.empty(), LIMIT, MAX_BYTES);
        }
    }

    private void answer(ServerSocket server, String response) {
        try (Socket client = server.accept()) {
            new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .forEach(request::add);
            client.getOutputStream().write(response.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aUrlIsSentAsAscii() throws IOException {
        exchange("GET", "/grüß/a%2Fb?q=ä", OK);
        assertThat(request).startsWith("GET /gr%C3%BC%C3%9F/a%2Fb?q=%C3%A4 HTTP/1.1");
    }

    @Test
    void noCacheMayAnswer() throws IOException {
        exchange("GET", "/", OK);
        assertThat(request)
                .contains("Cache-Control: no-cache", "Pragma: no-cache")
                .doesNotContain("Content-Length: 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT"})
    void aMissingBodyHasALength(String method) throws IOException {
        exchange(method, "/", OK);
        assertThat(request).containsOnlyOnce("Content-Length: 0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\r\ngrüß",
                "content-length: 6\r\n\r\ngrüß",
                "Transfer-Encoding: chunked\r\n\r\n1;x=y\r\ng\r\n05\r\nrüß\r\n0\r\nTrailer: 1\r\n\r\n"
            })
    void interimResponsesAreSkipped(String rest) throws IOException {
        HttpCall.Response response =
                exchange("GET", "/", HINTS + HINTS + "HTTP/1.1 503 No\r\nRetry-After: 7\r\n" + rest);
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.headers().get("retry-after")).isEqualTo("7");
        assertThat(response.headers()).doesNotContainKey("Link");
        assertThat(response.body()).isEqualTo("grüß");
        assertThat(response.truncated()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nok",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n"
            })
    void anIncompleteFinalResponseFails(String rest) {
        assertThatIOException().isThrownBy(() -> exchange("GET", "/", HINTS + rest));
    }

    @Test
    void aLongFinalResponseIsTruncated() throws IOException {
        String head = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nffff\r\n";
        HttpCall.Response response = exchange("GET", "/", HINTS + head + "x".repeat(0xffff));
        assertThat(response.truncated()).isTrue();
        assertThat(response.body()).matches("x{900,1000}");
    }
}
