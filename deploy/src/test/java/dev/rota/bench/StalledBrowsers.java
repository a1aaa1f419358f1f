package dev.rota.bench;

import dev.rota.net.PemFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Signed-in connections to the console that request a page several times and read nothing. */
final class StalledBrowsers implements AutoCloseable {
    private static final int RECEIVE_BUFFER = 4096;
    /** Linux buffers up to 4 MB for a connection on loopback, so a single response may not block the server's write. */
    private static final int REQUESTS = 4;

    private static final int TIMEOUT_MS = 120_000;
    private static final String OK = "HTTP/1.1 200";

    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final String cookie;
    private final List<Socket> sockets = new ArrayList<>();

    /** {@code cookie} is {@code NAME=VALUE}. */
    StalledBrowsers(Path ca, String cookie) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", PemFiles.certificates(ca).get(0));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        tls.init(null, trust.getTrustManagers(), null);
        this.cookie = cookie;
    }

    /** Opens one more connection. */
    void request(URI page) throws IOException {
        Socket socket = tls.getSocketFactory().createSocket();
        sockets.add(socket);
        socket.setReceiveBufferSize(RECEIVE_BUFFER);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.connect(new InetSocketAddress(page.getHost(), page.getPort()), TIMEOUT_MS);
        socket.getOutputStream()
                .write(("GET " + page.getPath() + " HTTP/1.1\r\nHost: " + page.getAuthority() + "\r\nCookie: " + cookie
                                + "\r\n\r\n")
                        .repeat(REQUESTS)
                        .getBytes(StandardCharsets.US_ASCII));
    }

    /** Ends the stall, and counts the connections that were being sent their page. */
    int served() throws IOException {
        int served = 0;
        for (Socket socket : sockets) {
            if (new String(socket.getInputStream().readNBytes(OK.length()), StandardCharsets.US_ASCII).equals(OK)) {
                served++;
            }
        }
        return served;
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
