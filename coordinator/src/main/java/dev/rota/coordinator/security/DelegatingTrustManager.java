package dev.rota.coordinator.security;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Wraps a trust manager with an additional check. */
public abstract class DelegatingTrustManager extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager authority;

    protected DelegatingTrustManager(X509ExtendedTrustManager authority) {
        this.authority = authority;
    }

    /** The wrapped trust manager's check. */
    protected interface Check {
        /** Returns normally if the chain is trusted. */
        void run() throws CertificateException;
    }

    /** Checks a client or server chain. An implementation must run {@code authority} unless that is already known to pass. */
    protected abstract void check(X509Certificate[] chain, boolean client, Check authority) throws CertificateException;

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, true, () -> authority.checkClientTrusted(chain, type));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, false, () -> authority.checkServerTrusted(chain, type));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        check(chain, true, () -> authority.checkClientTrusted(chain, type, socket));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        check(chain, false, () -> authority.checkServerTrusted(chain, type, socket));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        check(chain, true, () -> authority.checkClientTrusted(chain, type, engine));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        check(chain, false, () -> authority.checkServerTrusted(chain, type, engine));
    }

    @Override
    public final X509Certificate[] getAcceptedIssuers() {
        return authority.getAcceptedIssuers();
    }
}
