package dev.rota.agent.action.compose.host;

import com.google.gson.JsonParseException;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.JsonFields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads from Docker's socket what {@code docker inspect} would print, in a tenth of the time. It changes nothing. In any doubt it has no
 * answer, and the caller asks the command line.
 */
public final class EngineSocket {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final int MAX_BYTES = 1024 * 1024;
    private static final Pattern PLAIN_NAME = Pattern.compile("(?!.*\\.\\.)\\w[\\w.:/@-]*");

    private final Path socket;

    /** {@code found} is empty if the engine has no such object. */
    record Response(Optional<JsonFields> found) {}

    public EngineSocket(Path socket) {
        this.socket = socket;
    }

    /** Empty if the command line talks to another engine. Recipes' commands get the agent's home directory, and no {@code DOCKER_HOST}. */
    static Optional<EngineSocket> of(Map<String, String> variables) {
        Path clientConfig =
                Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".docker/config.json");
        boolean redirected = variables.keySet().stream().anyMatch(name -> name.startsWith("DOCKER_"))
                || choosesContext(clientConfig);
        return redirected ? Optional.empty() : Optional.of(new EngineSocket(Path.of("/var/run/docker.sock")));
    }

    /** Whether Docker's configuration may select another engine than the default one. */
    public static boolean choosesContext(Path clientConfig) {
        try {
            return Files.exists(clientConfig) && Files.readString(clientConfig).contains("currentContext");
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** All containers, or those with a label, newest first. One that is removed meanwhile is left out. */
    Optional<List<Container>> containers(Optional<String> label) {
        String filter = label.map(wanted ->
                        "&filters=" + URLEncoder.encode("{\"label\":[\"" + wanted + "\"]}", StandardCharsets.UTF_8))
                .orElse("");
        Optional<JsonFields> listed = ask("/containers/json?all=1" + filter).flatMap(Response::found);
        if (listed.isEmpty()) {
            return Optional.empty();
        }
        // The JSON of all of them together could exceed the agent's heap.
        List<Container> containers = new ArrayList<>();
        for (JsonFields entry : listed.get().items()) {
            Optional<Response> response = inspect("container", entry.at("Id").text());
            if (response.isEmpty()) {
                return Optional.empty();
            }
            response.get().found().map(Container::of).ifPresent(containers::add);
        }
        return Optional.of(containers);
    }

    /** {@code kind} is container, image, network or volume. */
    Optional<Response> inspect(String kind, String name) {
        return PLAIN_NAME.matcher(name).matches()
                ? ask("/" + kind + "s/" + name + (Set.of("network", "volume").contains(kind) ? "" : "/json"))
                : Optional.empty();
    }

    private Optional<Response> ask(String path) {
        try {
            String[] response = get(path).split("\r\n\r\n", 2);
            if (response[0].startsWith(" 404 ", "HTTP/1.0".length())) {
                return Optional.of(new Response(Optional.empty()));
            }
            boolean answered = response.length == 2
                    && response[0].startsWith(" 200 ", "HTTP/1.0".length())
                    && !response[1].isBlank();
            return answered ? Optional.of(new Response(Optional.of(JsonFields.parse(response[1])))) : Optional.empty();
        } catch (IOException | JsonParseException doubt) {
            return Optional.empty();
        }
    }

    /** The whole response. With HTTP/1.0, it is not chunked and ends with the connection. */
    public String get(String path) throws IOException {
        long end = System.nanoTime() + LIMIT.toNanos();
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
                Selector selector = Selector.open()) {
            channel.configureBlocking(false);
            if (!channel.connect(UnixDomainSocketAddress.of(socket))) {
                throw new IOException("the engine is busy");
            }
            channel.write(StandardCharsets.US_ASCII.encode("GET " + path + " HTTP/1.0\r\nHost: docker\r\n\r\n"));
            channel.register(selector, SelectionKey.OP_READ);
            ByteArrayOutputStream response = new ByteArrayOutputStream();
            ByteBuffer buffer = ByteBuffer.allocate(8192);
            for (int read = 0; read >= 0; read = channel.read(buffer.clear())) {
                response.write(buffer.array(), 0, read);
                long leftMs = Duration.ofNanos(end - System.nanoTime()).toMillis();
                if (leftMs <= 0 || response.size() > MAX_BYTES) {
                    throw new IOException("the engine's response does not end");
                }
                selector.select(key -> {}, leftMs);
            }
            return response.toString(StandardCharsets.UTF_8);
        }
    }
}
