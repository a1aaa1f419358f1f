package dev.rota.internal.release;

import dev.rota.net.HttpCall;
import dev.rota.net.ProxySettings;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Downloads a file over HTTP. The caller verifies its content. */
public final class Download {
    /** The largest artifact that a coordinator accepts. */
    public static final long MAX_BYTES = 64L << 30;

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(30);
    private static final Duration STALL_LIMIT = Duration.ofSeconds(60);
    private static final int MAX_REDIRECTS = 5;
    private static final int PIECE = 1 << 18;
    private static final Pattern NEXT = Pattern.compile("<([^>]*)>[^<]*?;\\s*rel=\"?next\\b");

    private Download() {}

    /**
     * Parses a download URL.
     *
     * @throws IllegalArgumentException unless it is an http or https URL with a host and a file name
     */
    public static URI url(String text) {
        try {
            URI url = new URI(text);
            boolean web = "https".equalsIgnoreCase(url.getScheme()) || "http".equalsIgnoreCase(url.getScheme());
            if (!web || url.getHost() == null) {
                throw new IllegalArgumentException("'" + text + "' is not an http or https URL");
            }
            if (url.getPort() > Redirects.MAX_PORT) {
                throw new IllegalArgumentException("'" + text + "' has an invalid port");
            }
            if (url.getUserInfo() != null) {
                throw new IllegalArgumentException("a URL must not contain a password: other users could see it");
            }
            if (fileName(url).isEmpty()) {
                throw new IllegalArgumentException("'" + text + "' does not name a file");
            }
            return url;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("'" + text + "' is not a valid URL: " + e.getReason(), e);
        }
    }

    /** The last name in the path of a URL. */
    public static String fileName(URI url) {
        String path = url.getPath() == null ? "" : url.getPath();
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /**
     * Downloads a file of at most {@code maxBytes}.
     *
     * @param progress creates the byte count listener from the expected size, which is 0 if the server does not state it
     * @throws FileNotFoundException for status 404
     */
    public static void fetch(
            URI url, Path into, ProxySettings proxies, long maxBytes, LongFunction<LongConsumer> progress)
            throws IOException {
        HttpURLConnection connection = request(url, Map.of(), proxies);
        int status = connection.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            connection.disconnect();
            String message = "the server returned " + status
                    + proxies.route(URI.create(connection.getURL().toString())).suffix();
            throw status == HttpURLConnection.HTTP_NOT_FOUND
                    ? new FileNotFoundException(message)
                    : new IOException(message);
        }
        long announced = connection.getContentLengthLong();
        long received = copy(connection, into, maxBytes, progress.apply(Math.max(0, announced)));
        if (announced >= 0 && received != announced) {
            throw new IOException("the download ended after " + received + " of " + announced + " bytes");
        }
    }

    /** The next page of a list (RFC 8288). It must be on the origin of {@code page}, because it gets the same credentials. */
    public static Optional<URI> nextPage(URI page, HttpURLConnection answer) throws IOException {
        Matcher link = NEXT.matcher(Objects.requireNonNullElse(answer.getHeaderField("Link"), ""));
        if (!link.find()) {
            return Optional.empty();
        }
        URI next = Redirects.target(page, link.group(1));
        if (!next.resolve("/").equals(page.resolve("/"))) {
            throw new IOException("the next page of the list is on another server, " + next.getHost());
        }
        return Optional.of(next);
    }

    /** The response after redirects, whatever its status. The headers go only to the origin of the URL. */
    public static HttpURLConnection request(URI url, Map<String, String> headers, ProxySettings proxies)
            throws IOException {
        return request("GET", url, at -> at.resolve("/").equals(url.resolve("/")) ? headers : Map.of(), proxies);
    }

    /** {@code headers} gives those for each URL on the way. */
    static HttpURLConnection request(
            String method, URI url, Function<URI, Map<String, String>> headers, ProxySettings proxies)
            throws IOException {
        URI at = url;
        for (int i = 0; i <= MAX_REDIRECTS; i++) {
            ProxySettings.Route route = proxies.route(at);
            HttpURLConnection connection =
                    new HttpCall(method, at, headers.apply(at), route, CONNECT_LIMIT).stream(STALL_LIMIT);
            try {
                int status = connection.getResponseCode();
                String location = connection.getHeaderField("Location");
                if (!Redirects.STATUSES.contains(status) || location == null) {
                    return connection;
                }
                connection.disconnect();
                at = Redirects.target(at, location);
            } catch (IOException e) {
                throw new IOException(reason(e) + route.suffix(), e);
            }
        }
        throw new IOException("more than " + MAX_REDIRECTS + " redirects");
    }

    private static String reason(IOException e) {
        String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return e instanceof UnknownHostException ? "unknown host " + message : message;
    }

    private static long copy(HttpURLConnection connection, Path into, long maxBytes, LongConsumer listener)
            throws IOException {
        byte[] piece = new byte[PIECE];
        long received = 0;
        try (InputStream in = connection.getInputStream();
                OutputStream out = Files.newOutputStream(into)) {
            for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
                received += length;
                if (received > maxBytes) {
                    throw new IOException("the file is larger than " + maxBytes + " bytes");
                }
                out.write(piece, 0, length);
                listener.accept(received);
            }
        }
        return received;
    }
}
