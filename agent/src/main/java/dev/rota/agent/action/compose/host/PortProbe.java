package dev.rota.agent.action.compose.host;

import dev.rota.agent.action.compose.model.Container;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Finds the ports on which a container listens, and how they answer HTTP. */
public final class PortProbe {
    /** Marks the requests, so that they reach a release that is closed to clients. RFC 2474 leaves this value to local use. */
    public static final int DSCP = 0b001111;

    private static final Pattern UNIX_LISTENER =
            Pattern.compile("^\\S+ \\S+ \\S+ 00010000 \\S+ \\S+ +\\d+ (/[ -~]*)$", Pattern.MULTILINE);

    /** Listening on any address. */
    private static final Pattern LISTENER = Pattern.compile("^ *\\d+: 0+:([0-9A-F]{4}) [0:]+ 0A ", Pattern.MULTILINE);

    private static final Pattern STATUS = Pattern.compile("HTTP/\\d\\.\\d (\\d{3})");
    private static final int STATUS_BYTES = "HTTP/1.1 200".length();
    private static final int LIMIT_MS = 3000;

    private PortProbe() {}

    public enum Scheme {
        HTTP,
        HTTPS
    }

    /** In the container's network namespace. */
    public static SortedSet<Integer> listening(Container container) {
        return Stream.of("tcp", "tcp6")
                .flatMap(table -> LISTENER.matcher(table(container, table)).results())
                .map(found -> Integer.valueOf(found.group(1), 16))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public static boolean listensOnUnixSocket(Container container) {
        return table(container, "unix").contains(" 00010000 ");
    }

    /** The paths in the container. */
    public static List<Path> unixSockets(Container container) {
        return UNIX_LISTENER
                .matcher(table(container, "unix"))
                .results()
                .map(found -> Path.of(found.group(1).replaceFirst("^/var/run/", "/run/")))
                .toList();
    }

    /** False once its process has ended. */
    public static boolean hasNetwork(Container container) {
        return !table(container, "dev").isEmpty();
    }

    private static String table(Container container, String name) {
        try {
            return Files.readString(
                    Path.of("/proc/" + container.state().pid() + "/net/" + name), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }

    /** The status of a {@code GET} with the path and the host name of {@code url}; empty if the port gives none. It reads nothing else, and follows no redirect. */
    public static OptionalInt status(String address, int port, Scheme scheme, URI url) {
        // An IPv6 socket would not mark the packets that it sends to an IPv4 address.
        try (Socket plain = SocketChannel.open(StandardProtocolFamily.INET).socket()) {
            plain.setTrafficClass(DSCP << 2);
            plain.connect(new InetSocketAddress(address, port), LIMIT_MS);
            plain.setSoTimeout(LIMIT_MS);
            Socket socket = scheme == Scheme.HTTP
                    ? plain
                    : anyCertificate().getSocketFactory().createSocket(plain, address, port, true);
            String request = "GET " + target(url) + " HTTP/1.1\r\nHost: "
                    + url.getRawAuthority().replaceFirst(".*@", "")
                    + "\r\nUser-Agent: rota\r\nAccept: */*\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            Matcher line = STATUS.matcher(
                    new String(socket.getInputStream().readNBytes(STATUS_BYTES), StandardCharsets.ISO_8859_1));
            return line.matches() ? OptionalInt.of(Integer.parseInt(line.group(1))) : OptionalInt.empty();
        } catch (IOException | GeneralSecurityException noAnswer) {
            return OptionalInt.empty();
        }
    }

    private static String target(URI url) {
        return (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
    }

    /** No certificate names a container's address, and the request does not leave the host. */
    private static SSLContext anyCertificate() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null,
                new TrustManager[] {
                    new X509TrustManager() {
                        @Override
                        public void checkClientTrusted(X509Certificate[] chain, String type) {}

                        @Override
                        public void checkServerTrusted(X509Certificate[] chain, String type) {}

                        @Override
                        public X509Certificate[] getAcceptedIssuers() {
                            return new X509Certificate[0];
                        }
                    }
                },
                null);
        return context;
    }
}
