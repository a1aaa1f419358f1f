package dev.rota.net;

import com.google.common.primitives.Longs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** One HTTP request on a connection of its own, without redirects. Every request of Rota's programs is one of these. */
public final class HttpCall {
    static {
        // The JDK reads these once. It would otherwise resend a POST when the connection breaks.
        System.setProperty("sun.net.http.retryPost", "false");
        // It would reuse a connection that the server is about to close without announcing it.
        System.setProperty("http.keepAlive", "false");
        // It would silently drop Host, Origin, Via and other restricted headers.
        System.setProperty("sun.net.http.allowRestrictedHeaders", "true");
        // It would not send a password to the proxy for https.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    private final HttpURLConnection connection;

    /**
     * Prepares a request to an http or https URL, and sends nothing yet.
     *
     * @throws IllegalArgumentException if a header is invalid; the message quotes it
     */
    public HttpCall(
            String method, URI url, Map<String, String> headers, ProxySettings.Route route, Duration connectLimit)
            throws IOException {
        connection = (HttpURLConnection) URI.create(url.toASCIIString()).toURL().openConnection(route.proxy());
        connection.setConnectTimeout(millis(connectLimit));
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(method);
        connection.setRequestProperty("Connection", "close");
        headers.forEach(connection::setRequestProperty);
        if (url.getScheme().equalsIgnoreCase("http")) {
            route.authorization().ifPresent(value -> connection.setRequestProperty("Proxy-Authorization", value));
        } else {
            // As a header, the credentials would travel through the tunnel to the server.
            route.credentials().map(TunnelLogin::new).ifPresent(connection::setAuthenticator);
        }
    }

    /** A response; {@code truncated} if its body was cut off. The names of its headers match in any case. */
    public record Response(int status, Map<String, String> headers, String body, boolean truncated) {}

    /** Verifies an https server with these sockets instead of Java's trust store. */
    public void trust(SSLSocketFactory sockets) {
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets);
        }
    }

    /** The connection, for a response of any length. Reading fails if nothing arrives for {@code stallLimit}. */
    public HttpURLConnection stream(Duration stallLimit) {
        connection.setReadTimeout(millis(stallLimit));
        return connection;
    }

    /**
     * Sends the request, and reads at most {@code maxBytes} of the response as UTF-8. It asks caches not to answer.
     *
     * @throws IOException if no response arrives within {@code limit}; {@link java.net.ConnectException} if nothing was sent
     */
    public Response send(Optional<String> body, Duration limit, int maxBytes) throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        connection.setReadTimeout(millis(limit));
        connection.setUseCaches(false);
        try {
            if (body.isPresent()) {
                write(body.get().getBytes(StandardCharsets.UTF_8));
            } else if (Set.of("POST", "PUT").contains(connection.getRequestMethod())) {
                connection.setRequestProperty("Content-Length", "0");
            }
            int status = connection.getResponseCode();
            @Nullable InputStream stream = status >= 400 ? connection.getErrorStream() : connection.getInputStream();
            if (stream == null) {
                return new Response(status, headers(), "", false);
            }
            byte[] bytes = read(stream, maxBytes, end);
            boolean truncated = bytes.length > maxBytes;
            byte[] kept = truncated ? Arrays.copyOf(bytes, maxBytes) : bytes;
            return status / 100 == 1
                    ? FinalResponse.parse(kept, truncated)
                    : response(status, headers(), kept, truncated);
        } finally {
            connection.disconnect();
        }
    }

    /** Refuses a body that is shorter than announced. */
    static Response response(int status, Map<String, String> headers, byte[] body, boolean truncated)
            throws IOException {
        @Nullable Long announced = Longs.tryParse(headers.getOrDefault("Content-Length", ""));
        boolean hasBody = status != 204 && status != 304;
        if (hasBody && !truncated && announced != null && body.length < announced) {
            throw new IOException("the response ended after " + body.length + " of " + announced + " bytes");
        }
        return new Response(status, headers, new String(body, StandardCharsets.UTF_8), truncated);
    }

    /** The JDK never resends a streamed request, but drops the body of a 401 to one. A POST is not resent anyway. */
    private void write(byte[] body) throws IOException {
        connection.setDoOutput(true);
        if (connection.getRequestProperty("Transfer-Encoding") != null) {
            connection.setChunkedStreamingMode(0);
        } else if (!connection.getRequestMethod().equals("POST")) {
            connection.setFixedLengthStreamingMode(body.length);
        }
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
    }

    private static byte[] read(InputStream in, int maxBytes, long end) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        try (in) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                body.write(buffer, 0, n);
                if (System.nanoTime() - end > 0) {
                    throw new SocketTimeoutException("timed out reading the response");
                }
                if (body.size() > maxBytes) {
                    break;
                }
            }
        }
        return body.toByteArray();
    }

    private Map<String, String> headers() {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        // Field 0 is the status line.
        for (int i = 1; connection.getHeaderFieldKey(i) != null; i++) {
            headers.put(connection.getHeaderFieldKey(i), connection.getHeaderField(i));
        }
        return headers;
    }

    private static int millis(Duration duration) {
        return (int) Math.max(1, Math.min(duration.toMillis(), Integer.MAX_VALUE));
    }

    /** Answers a proxy's challenge once. The JDK would repeat a wrong password 20 times, which locks accounts. */
    private static final class TunnelLogin extends Authenticator {
        private @Nullable PasswordAuthentication credentials;

        TunnelLogin(PasswordAuthentication credentials) {
            this.credentials = credentials;
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            PasswordAuthentication answer = getRequestorType() == RequestorType.PROXY ? credentials : null;
            credentials = null;
            return answer;
        }
    }
}
