package dev.rota.agent.action.api;

import dev.rota.contract.RequestHeaders;
import dev.rota.contract.Work;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends single HTTP requests without a proxy, redirects, connection reuse or retries. */
public final class HttpClient {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final int MAX_BODY_BYTES = 1024 * 1024;

    static {
        // The JDK would otherwise resend a POST when the connection breaks.
        System.setProperty("sun.net.http.retryPost", "false");
        // It would reuse a connection that the server is about to close without announcing it.
        System.setProperty("http.keepAlive", "false");
        // It would silently drop Host, Origin, Via and other restricted headers.
        System.setProperty("sun.net.http.allowRestrictedHeaders", "true");
    }

    private HttpClient() {}

    /** A response; {@code truncated} if its body was cut off at 1 MB. */
    public record Answer(int status, String body, String location, boolean truncated) {}

    /**
     * Sends an expanded request and reads the response.
     *
     * @param limit the timeout for the whole exchange; connecting may take at most five seconds of it
     * @throws IOException if no response arrives in time; {@link ConnectException} if nothing was sent
     */
    public static Answer send(Work.Http request, Duration limit) throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        URL url = url(request.url());
        if (!(url.openConnection(Proxy.NO_PROXY) instanceof HttpURLConnection connection)) {
            throw new IOException(request.url() + " is not an HTTP URL");
        }
        try {
            connection.setConnectTimeout(millis(limit.compareTo(CONNECT_LIMIT) < 0 ? limit : CONNECT_LIMIT));
            connection.setReadTimeout(millis(limit));
            connection.setInstanceFollowRedirects(false);
            connection.setUseCaches(false);
            connection.setRequestMethod(request.method());
            connection.setRequestProperty("Connection", "close");
            setHeaders(connection, request);
            sendBody(connection, request.body());
            int status = connection.getResponseCode();
            @Nullable InputStream stream = status >= 400 ? connection.getErrorStream() : connection.getInputStream();
            byte[] body = stream == null ? new byte[0] : read(stream, end);
            boolean truncated = body.length > MAX_BODY_BYTES;
            long announced = connection.getContentLengthLong();
            if (stream != null && !truncated && body.length < announced && status != 204 && status != 304) {
                throw new IOException("the response ended after " + body.length + " of " + announced + " bytes");
            }
            return new Answer(
                    status,
                    new String(body, 0, Math.min(body.length, MAX_BODY_BYTES), StandardCharsets.UTF_8),
                    Objects.requireNonNullElse(connection.getHeaderField("Location"), ""),
                    truncated);
        } finally {
            connection.disconnect();
        }
    }

    private static URL url(String text) throws IOException {
        try {
            URI uri = URI.create(text);
            if (!List.of("http", "https").contains(String.valueOf(uri.getScheme()))) {
                throw new IOException("'" + text + "' does not start with http:// or https://");
            }
            return uri.toURL();
        } catch (IllegalArgumentException e) {
            throw new IOException("'" + text + "' is not a valid URL: " + e.getMessage(), e);
        }
    }

    private static void setHeaders(HttpURLConnection connection, Work.Http request) throws IOException {
        for (Map.Entry<String, String> header : request.headers().entrySet()) {
            String name = header.getKey();
            String value = header.getValue().strip();
            Optional<String> problem = RequestHeaders.problem(name, value, request.body());
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
            if (!Charset.defaultCharset().newEncoder().canEncode(value)) {
                throw new IOException("header '" + name + "' cannot be sent: its value is not ASCII");
            }
            // An empty Host comes from an optional parameter, and stands for the URL's host.
            if (!value.isEmpty() || !name.equalsIgnoreCase("Host")) {
                connection.setRequestProperty(name, value);
            }
        }
    }

    private static void sendBody(HttpURLConnection connection, Optional<String> body) throws IOException {
        if (body.isPresent()) {
            byte[] bytes = body.get().getBytes(StandardCharsets.UTF_8);
            connection.setDoOutput(true);
            if (connection.getRequestProperty("Transfer-Encoding") == null) {
                connection.setFixedLengthStreamingMode(bytes.length);
            } else {
                connection.setChunkedStreamingMode(0);
            }
            try (OutputStream out = connection.getOutputStream()) {
                out.write(bytes);
            }
        }
    }

    private static byte[] read(InputStream in, long end) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        try (in) {
            for (int n = in.read(buffer); n >= 0 && body.size() <= MAX_BODY_BYTES; n = in.read(buffer)) {
                body.write(buffer, 0, n);
                if (System.nanoTime() - end > 0) {
                    throw new SocketTimeoutException("timed out reading the response");
                }
            }
        }
        return body.toByteArray();
    }

    private static int millis(Duration duration) {
        return (int) Math.max(1, Math.min(duration.toMillis(), Integer.MAX_VALUE));
    }

    /** The reason why a response is not a success; empty if it is one. */
    public static Optional<String> refusal(Work.Http request, Answer answer) {
        boolean accepted = request.status().isEmpty()
                ? answer.status() / 100 == 2
                : request.status().contains(answer.status());
        String name = request.method() + " " + request.url();
        if (!accepted) {
            String expected = request.status().isEmpty()
                    ? "2xx"
                    : request.status().stream().map(String::valueOf).collect(Collectors.joining(" or "));
            String body = answer.body().isBlank() ? "" : ": " + OutputExpectations.excerpt(answer.body());
            return Optional.of("expected status " + expected + " from " + name + ", found " + answer.status() + body);
        }
        if (answer.truncated() && !request.reject().isEmpty()) {
            return Optional.of(name + " returned more than 1 MB, too much to check for the 'reject' patterns");
        }
        return OutputExpectations.broken("the response to " + name, answer.body(), request.expect(), request.reject());
    }
}
