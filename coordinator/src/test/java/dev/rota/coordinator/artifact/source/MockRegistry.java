package dev.rota.coordinator.artifact.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rota.contract.text.Digest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A registry on loopback with the repository {@code app}. Like the public ones, it wants a token, serves indexes and redirects blobs. */
public final class MockRegistry implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, String> tags = new ConcurrentHashMap<>();
    private final Map<String, String> content = new ConcurrentHashMap<>();
    private final Map<String, Integer> failures = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** {@code digest} is that of the index, and {@code id} that of the configuration. */
    public record Image(String digest, String id, String created) {}

    public MockRegistry() throws IOException {
        server.createContext("/", this::answer);
        server.start();
    }

    public String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    public String name() {
        return host() + "/app";
    }

    /** As {@code METHOD PATH}. */
    public List<String> requests() {
        return requests;
    }

    /** Publishes an image under tags that are separated by spaces. Each label is {@code KEY=VALUE}, without the common prefix. */
    public Image push(String names, String day, String... labels) {
        Map<String, String> all = new HashMap<>();
        for (String label : labels) {
            all.put("org.opencontainers.image." + label.split("=", 2)[0], label.split("=", 2)[1]);
        }
        String created = day + "T10:00:00.123456789Z";
        String id = put(Map.of("created", created, "config", Map.of("Labels", all), "comment", content.size()));
        return index(names, new Image("", id, created));
    }

    /** Publishes an image again in a new index, as when another architecture is rebuilt. */
    public Image index(String names, Image image) {
        String manifest = put(Map.of("schemaVersion", 2, "config", Map.of("digest", image.id())));
        String other = "sha256:" + Digest.sha256("absent " + content.size());
        String digest = put(Map.of(
                "schemaVersion",
                2,
                "manifests",
                List.of(
                        entry(other, "unknown", "unknown"),
                        entry(other, "linux", "arm64"),
                        entry(manifest, "linux", "amd64"))));
        List.of(names.split(" ", -1)).forEach(name -> tags.put(name, digest));
        return new Image(digest, image.id(), image.created());
    }

    /** Lists a tag, but answers its requests with this status. */
    public void fail(String tag, int status) {
        tags.putIfAbsent(tag, "");
        failures.put(tag, status);
    }

    /** Serves a document outside the registry's API. */
    public void serve(String path, Object json) {
        content.put(path, new Gson().toJson(json));
    }

    private static Map<String, Object> entry(String digest, String os, String architecture) {
        return Map.of("digest", digest, "platform", Map.of("os", os, "architecture", architecture));
    }

    private String put(Object json) {
        String text = new Gson().toJson(json);
        String digest = "sha256:" + Digest.sha256(text);
        content.put(digest, text);
        return digest;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String last = path.substring(path.lastIndexOf('/') + 1);
        String digest = tags.getOrDefault(last, last);
        requests.add(exchange.getRequestMethod() + " " + path);
        if (path.equals("/token")) {
            send(exchange, 200, "{\"token\": \"t\"}");
        } else if (!path.startsWith("/v2/")) {
            String key = path.startsWith("/cdn/") ? last : path;
            send(exchange, content.containsKey(key) ? 200 : 404, content.getOrDefault(key, ""));
        } else if (!"Bearer t".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer realm=\"http://" + host() + "/token\"");
            send(exchange, 401, "");
        } else if (last.equals("list")) {
            send(exchange, 200, new Gson().toJson(Map.of("tags", tags.keySet())));
        } else if (path.contains("/blobs/")) {
            exchange.getResponseHeaders()
                    .set("Location", "http://localhost:" + server.getAddress().getPort() + "/cdn/" + last);
            send(exchange, 307, "");
        } else {
            exchange.getResponseHeaders().set("Docker-Content-Digest", digest);
            send(
                    exchange,
                    failures.getOrDefault(last, content.containsKey(digest) ? 200 : 404),
                    content.getOrDefault(digest, ""));
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        boolean empty = body.isEmpty() || exchange.getRequestMethod().equals("HEAD");
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, empty ? -1 : 0);
        if (!empty) {
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
