package dev.rota.cli.client;

import dev.rota.net.TlsCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Creates clients that use mutual TLS 1.3, and never a proxy. */
public final class NettyClientFactory implements ClientFactory {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    /** A dead connection is detected within about this time plus the next constant. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

    private static final Duration KEEP_ALIVE_ANSWER = Duration.ofSeconds(5);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(1);
    /** A list of thousands of nodes, or a rollout with all their steps, is one message. */
    private static final int LARGEST_MESSAGE = 64 * 1024 * 1024;

    private final Pacer pacer;
    private final Runnable awaitLibraries;

    /** {@code awaitLibraries} returns once no other thread is in {@link #loadLibraries}. */
    public NettyClientFactory(Pacer pacer, Runnable awaitLibraries) {
        this.pacer = pacer;
        this.awaitLibraries = awaitLibraries;
    }

    /** Initializes the TLS library and the transport ahead of the first connection, without using the network. */
    public static void loadLibraries() {
        var unusedTls = GrpcSslContexts.forClient();
        var unusedChannel = NettyChannelBuilder.forAddress("localhost", 1);
    }

    @Override
    public OperatorClient open(ConnectionSettings target) {
        SslContext tls = tls(target);
        // A loop of our own, closed before the program ends: a shared one that is still polling holds up the exit by
        // 300 ms.
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("rota-client", true), NioIoHandler.newFactory());
        List<String> addresses =
                target.coordinators().stream().map(Address::toString).toList();
        Endpoints endpoints = new Endpoints(
                addresses, target.identity().toString(), address -> channel(Address.parse(address), tls, loop), pacer);
        return new OperatorClient(endpoints, target.timeout(), () -> close(loop));
    }

    private static ManagedChannel channel(Address address, SslContext tls, EventLoopGroup loop) {
        return NettyChannelBuilder.forAddress(address.host(), address.port())
                .proxyDetector(server -> null)
                .sslContext(tls)
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(CONNECT_LIMIT.toMillis()))
                .keepAliveTime(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_ANSWER.toSeconds(), TimeUnit.SECONDS)
                .maxInboundMessageSize(LARGEST_MESSAGE)
                .disableRetry()
                .build();
    }

    private SslContext tls(ConnectionSettings target) {
        ClientCredentials identity = ClientCredentials.in(target.identity());
        try {
            TlsCredentials credentials = identity.read();
            awaitLibraries.run();
            return GrpcSslContexts.configure(
                            GrpcSslContexts.forClient(), OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                    .protocols("TLSv1.3")
                    // Netty passes the key through a key store in memory. PKCS12 would derive a password key twice.
                    .keyStoreType("JKS")
                    .trustManager(credentials.authorities())
                    .keyManager(credentials.key(), credentials.chain())
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            throw CertificateValidity.ofIdentity(identity)
                    .map(outOfDate -> outOfDate.failure(e))
                    .orElseGet(() -> ClientCredentials.unusable(target.identity(), String.valueOf(e.getMessage())));
        }
    }

    private static void close(EventLoopGroup loop) {
        loop.shutdownGracefully(0, CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CLOSE_LIMIT.toMillis());
    }
}
