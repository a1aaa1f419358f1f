package dev.rota.agent.action.configuration;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Reads the certificates that a TLS server presents, also one that demands a client's certificate. No data is sent. */
final class ServedChain implements X509TrustManager {
    private static final int TIMEOUT_MS = 3_000;

    private List<X509Certificate> chain = List.of();

    private ServedChain() {}

    /** The chain at {@code HOST:PORT}, beginning with the server's own certificate. */
    static List<X509Certificate> at(String address) throws IOException {
        ServedChain served = new ServedChain();
        int colon = address.lastIndexOf(':');
        try (Socket plain = new Socket()) {
            String host = address.substring(0, Math.max(0, colon));
            plain.connect(new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1))), TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, new TrustManager[] {served}, null);
            try (SSLSocket secured =
                    (SSLSocket) tls.getSocketFactory().createSocket(plain, host, plain.getPort(), true)) {
                secured.startHandshake();
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            if (served.chain.isEmpty()) {
                throw new IOException(address + " presents no certificate: " + e.getMessage(), e);
            }
        }
        return served.chain;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] presented, String type) {
        chain = List.of(presented);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] presented, String type) throws CertificateException {
        throw new CertificateException("only for connections to a server");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
