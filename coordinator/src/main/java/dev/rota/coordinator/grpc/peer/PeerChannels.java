package dev.rota.coordinator.grpc.peer;

import dev.rota.coordinator.grpc.transport.GrpcServer;
import dev.rota.coordinator.grpc.transport.TlsFiles;
import dev.rota.net.TlsCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Opens direct mutual TLS 1.3 channels to other coordinators. The server certificate must come from the authority and match
 * the address.
 */
public final class PeerChannels implements PeerClients.Connector {
    private static final int CONNECT_LIMIT_MS = 5000;
    private static final long KEEP_ALIVE_SECONDS = 10;
    private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 5;

    private final SslContext context;

    /**
     * Loads the TLS files.
     *
     * @throws IOException when they cannot be used
     */
    public PeerChannels(TlsFiles tls) throws IOException {
        TlsCredentials credentials = new TlsCredentials(tls.ca(), tls.certificate(), tls.key(), Instant.now());
        try {
            SslContextBuilder builder = SslContextBuilder.forClient()
                    .trustManager(credentials.authorities())
                    .keyManager(credentials.key(), credentials.chain());
            this.context = GrpcSslContexts.configure(
                            builder, OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                    .protocols("TLSv1.3")
                    .build();
        } catch (IllegalArgumentException e) {
            throw new IOException("the TLS files cannot be used: " + e.getMessage(), e);
        }
    }

    @Override
    public ManagedChannel connect(String address) {
        return NettyChannelBuilder.forTarget("dns:///" + address)
                .proxyDetector(server -> null)
                .sslContext(context)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_LIMIT_MS)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .maxInboundMessageSize(GrpcServer.MAX_MESSAGE_BYTES)
                .disableRetry()
                .build();
    }
}
