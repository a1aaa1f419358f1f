package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Downloads a file over HTTP. The caller verifies its content. */
public final class Download {
    /** Biggest file that is fetched: the biggest artifact a coordinator takes. */
    private static final long MAX_BYTES = 64L << 30;

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(30);
    private static final Duration STALL_LIMIT = Duration.ofSeconds(60);
    private static final int MAX_REDIRECTS = 5;
    private static final int PIECE = 1 << 18;

    static {
        ProxySettings.allowTunnelAuthentication();
    }

    private Download() {}

    /**
     * The URL that a text is.
     *
     * @throws IllegalArgumentException when it is none of http or https with a host and the name of a file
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
     * Fetches all of it.
     *
     * @param progress given the size that is expected, 0 if the server does not say it, makes who is told
     */
    public static void fetch(URI url, Path into, ProxySettings proxies, LongFunction<TransferListener> progress) {
        try {
            HttpURLConnection connection = request(url, Map.of(), proxies);
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("the server returned " + connection.getResponseCode()
                        + proxies.route(URI.create(connection.getURL().toString()))
                                .suffix());
            }
            long announced = connection.getContentLengthLong();
            long received = copy(connection, into, progress.apply(Math.max(0, announced)));
            if (announced >= 0 && received != announced) {
                throw failed(url, "the download ended after " + received + " of " + announced + " bytes");
            }
        } catch (IOException e) {
            throw failed(url, reason(e));
        }
    }

    /** The answer after redirects, whatever its status. The headers go only to the origin of the URL. */
    static HttpURLConnection request(URI url, Map<String, String> headers, ProxySettings proxies) throws IOException {
        URI at = url;
        for (int i = 0; i <= MAX_REDIRECTS; i++) {
            ProxySettings.Route route = proxies.route(at);
            HttpURLConnection connection = connection(at, route);
            if (at.resolve("/").equals(url.resolve("/"))) {
                headers.forEach(connection::setRequestProperty);
            }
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
        throw failed(url, "more than " + MAX_REDIRECTS + " redirects");
    }

    private static HttpURLConnection connection(URI url, ProxySettings.Route route) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection(route.proxy());
        connection.setConnectTimeout((int) CONNECT_LIMIT.toMillis());
        connection.setReadTimeout((int) STALL_LIMIT.toMillis());
        connection.setInstanceFollowRedirects(false);
        if (url.getScheme().equalsIgnoreCase("http")) {
            route.authorization().ifPresent(value -> connection.setRequestProperty("Proxy-Authorization", value));
        } else if (route.credentials().isPresent()) {
            // As a header, the credentials would travel through the tunnel to the server.
            connection.setAuthenticator(new TunnelLogin(route.credentials().get()));
        }
        return connection;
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

    private static String reason(IOException e) {
        String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return e instanceof UnknownHostException ? "unknown host " + message : message;
    }

    private static long copy(HttpURLConnection connection, Path into, TransferListener listener) throws IOException {
        byte[] piece = new byte[PIECE];
        long received = 0;
        try (InputStream in = connection.getInputStream();
                OutputStream out = Files.newOutputStream(into)) {
            for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
                received += length;
                if (received > MAX_BYTES) {
                    throw new IOException("the file is larger than " + MAX_BYTES + " bytes");
                }
                out.write(piece, 0, length);
                listener.sent(received);
            }
        }
        return received;
    }

    private static CommandFailure failed(URI url, String why) {
        return CommandFailure.of(ExitCode.NOT_FOUND, "cannot fetch " + url + ": " + why);
    }
}
