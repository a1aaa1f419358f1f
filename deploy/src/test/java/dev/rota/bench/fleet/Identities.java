package dev.rota.bench.fleet;

import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.AuthorityTrust;
import dev.rota.coordinator.security.Credentials;
import dev.rota.coordinator.security.DelegatingTrustManager;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.X509ExtendedTrustManager;

/** A certificate for each node. */
public final class Identities {
    /** A node and what its agent shows. */
    record Identity(String node, SslContext context) {}

    /** All agents see the same certificate of the same server; here it is looked at once, as if each were on a host of its own. */
    private static final class OneServer extends DelegatingTrustManager {
        private final Set<Certificate> seen = ConcurrentHashMap.newKeySet();

        OneServer(X509ExtendedTrustManager authority) {
            super(authority);
        }

        @Override
        protected void check(X509Certificate[] chain, boolean client, Check authority) throws CertificateException {
            if (!seen.contains(chain[0])) {
                authority.run();
                seen.add(chain[0]);
            }
        }
    }

    private final List<Identity> all;

    private Identities(List<Identity> all) {
        this.all = all;
    }

    /** Makes them, on all processors. */
    public static Identities issue(Authority authority, Path ca, List<String> nodes) throws IOException {
        X509ExtendedTrustManager trust = new OneServer(AuthorityTrust.in(ca));
        return new Identities(nodes.parallelStream()
                .map(node -> new Identity(node, context(authority, node, trust)))
                .toList());
    }

    List<Identity> all() {
        return all;
    }

    private static SslContext context(Authority authority, String node, X509ExtendedTrustManager trust) {
        try {
            return context(authority.issueAgent(node), trust);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For one who shows these credentials and trusts that authority. */
    public static SslContext context(Credentials own, Path ca) throws IOException {
        return context(own, AuthorityTrust.in(ca));
    }

    private static SslContext context(Credentials own, X509ExtendedTrustManager trust) throws IOException {
        SslContextBuilder builder = SslContextBuilder.forClient()
                .trustManager(trust)
                .keyManager(stream(own.certificate()), stream(own.key()));
        return GrpcSslContexts.configure(builder, SslProvider.OPENSSL)
                .protocols("TLSv1.3")
                .build();
    }

    static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
