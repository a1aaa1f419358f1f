package dev.rota.internal.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DownloadTest {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String address = "127.0.0.1:" + server.getAddress().getPort();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Path file;

    DownloadTest(@TempDir Path directory) throws IOException {
        file = directory.resolve("download");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    /** The server, which also acts as a proxy, redirects the first request. */
    private void fetch(String host, int status, String location, Map<String, String> environment) throws IOException {
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().toString());
            requests.addAll(exchange.getRequestHeaders().getOrDefault("Proxy-Authorization", List.of()));
            requests.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
            exchange.getResponseHeaders().add("Location", location.replace("HERE", address));
            exchange.sendResponseHeaders(exchange.getRequestURI().toString().endsWith("/a/start") ? status : 200, 1);
            exchange.getResponseBody().write('x');
            exchange.close();
        });
        server.start();
        Download.fetch(
                Download.url("http://" + host + "/a/start"),
                file,
                new ProxySettings(environment),
                1,
                size -> bytes -> {});
    }

    @ParameterizedTest
    @CsvSource({
        "302, /files/my shop.tar.gz, /files/my%20shop.tar.gz",
        "301, my%20shop[1]|100%.tar#top, /a/my%20shop%5B1%5D%7C100%25.tar",
        "303, ?mirror=a b, /a/start?mirror=a%20b",
        "307, ../../b//c, /b//c",
        "308, //user:secret@HERE/Men\u00c3\u00bc, /Men%C3%BC",
        "302, HTTP://HERE, /"
    })
    void followsRedirectsAsServersWriteThem(int status, String location, String requested) throws IOException {
        fetch(address, status, location, Map.of());

        assertThat(requests).containsExactly("/a/start", requested);
        assertThat(file).hasContent("x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ftp://HERE/x",
                "file:///nonexistent",
                "http://",
                "http://127.0.0.1:99999/",
                "http://a b/",
                "//[:]/"
            })
    void anUnusableRedirectFails(String location) {
        assertThatThrownBy(() -> fetch(address, 302, location, Map.of())).isInstanceOf(IOException.class);
        assertThat(requests).hasSize(1);
    }

    @Test
    void httpsIsNeverDowngraded() {
        assertThatThrownBy(() -> Redirects.target(URI.create("https://a/b"), "http://a/b"))
                .hasMessageContaining("from https to http");
    }

    @Test
    void eachRedirectChoosesItsRouteAndOnlyTheProxyGetsCredentials() throws IOException {
        fetch(
                "127.0.0.1:1",
                302,
                "http://HERE/direct",
                Map.of("http_proxy", "http://rota:secret@" + address, "no_proxy", address));

        assertThat(requests).containsExactly("http://127.0.0.1:1/a/start", "Basic cm90YTpzZWNyZXQ=", "/direct");
    }
}
