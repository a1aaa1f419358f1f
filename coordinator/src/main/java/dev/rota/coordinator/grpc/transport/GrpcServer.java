package dev.rota.coordinator.grpc.transport;

import dev.rota.coordinator.security.AuthorityTrust;
import dev.rota.coordinator.security.PrivateFiles;
import dev.rota.coordinator.security.VerifiedCertificateCache;
import dev.rota.internal.DaemonThreads;
import dev.rota.net.TlsCredentials;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serves gRPC over TLS 1.3. Every client must present a certificate from the authority that carries a Rota identity,
 * except to enrol.
 */
public final class GrpcServer implements AutoCloseable {
    public static final int MAX_MESSAGE_BYTES = 4 << 20;
    /** Allows for 10,000 agents, each possibly with a dead previous connection, and for operators. */
    public static final int MAX_CONNECTIONS = 20_500;

    private static final int MAX_METADATA_BYTES = 8 << 10;
    /**
     * Allows an upload of 80 MB/s at a round-trip time of 50 ms. The size is fixed, because tuning it costs a ping round trip for almost
     * every message.
     */
    private static final int FLOW_CONTROL_WINDOW = 4 << 20;

    private static final int MAX_CALLS_PER_CONNECTION = 100;
    private static final long HANDSHAKE_SECONDS = 10;
    // Agents may ping this often even without a call; more often counts as abuse.
    private static final long PERMIT_KEEP_ALIVE_SECONDS = 5;
    private static final long KEEP_ALIVE_SECONDS = 30;
    private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 10;
    private static final long MAX_IDLE_SECONDS = 300;
    private static final long STOP_SECONDS = 2;
    // Few calls block (storing an upload, waiting for a commit). Without a bound, a reconnecting fleet creates hundreds
    // of threads.
    private static final int MAX_THREADS = 32;
    private static final long THREAD_IDLE_SECONDS = 30;

    private final Server server;
    private final ExecutorService calls;
    private final ServerSockets sockets;

    private GrpcServer(Server server, ExecutorService calls, ServerSockets sockets) {
        this.server = server;
        this.calls = calls;
        this.sockets = sockets;
    }

    /**
     * Starts serving.
     *
     * @param listen the listen address; port 0 selects a free port
     * @param known the client certificates that need no further verification
     * @param interceptors see each call in this order, after the caller is identified and before an unauthenticated one is refused
     * @throws IOException when the port is in use, a file cannot be read, or the key is accessible to other users
     */
    public static GrpcServer start(
            InetSocketAddress listen,
            TlsFiles tls,
            VerifiedCertificateCache known,
            List<BindableService> services,
            List<ServerInterceptor> interceptors)
            throws IOException {
        PrivateFiles.requirePrivate(tls.key());
        List<ServerServiceDefinition> definitions =
                services.stream().map(BindableService::bindService).toList();
        boolean enrols = definitions.stream()
                .anyMatch(
                        d -> AuthenticationGuard.isOpen(d.getServiceDescriptor().getName()));
        SslContext context = context(tls, known, enrols ? ClientAuth.OPTIONAL : ClientAuth.REQUIRE);
        ExecutorService calls = threads();
        ServerSockets sockets = new ServerSockets();
        ConnectionLimit limit = new ConnectionLimit(MAX_CONNECTIONS);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(listen)
                .sslContext(context)
                .executor(calls)
                .callExecutor(new CallExecutors(calls))
                .flowControlWindow(FLOW_CONTROL_WINDOW)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(MAX_METADATA_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(PERMIT_KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .maxConnectionIdle(MAX_IDLE_SECONDS, TimeUnit.SECONDS)
                .addTransportFilter(limit);
        sockets.configure(builder);
        List<ServerInterceptor> chain = new ArrayList<>(List.of(limit, new IdentityInterceptor()));
        chain.addAll(interceptors);
        chain.add(new AuthenticationGuard());
        definitions.forEach(service -> builder.addService(ServerInterceptors.interceptForward(service, chain)));
        try {
            return new GrpcServer(builder.build().start(), calls, sockets);
        } catch (IOException e) {
            calls.shutdown();
            sockets.close();
            throw new IOException(
                    "cannot listen on " + listen.getHostString() + ":" + listen.getPort() + ": "
                            + (e.getCause() == null ? e : e.getCause()).getMessage(),
                    e);
        }
    }

    private static ExecutorService threads() {
        AtomicInteger made = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                MAX_THREADS,
                MAX_THREADS,
                THREAD_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> DaemonThreads.thread("calls-" + made.incrementAndGet(), task));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Checks that the server could use these files.
     *
     * @throws IOException naming what is wrong with them
     */
    public static void check(TlsFiles tls) throws IOException {
        PrivateFiles.requirePrivate(tls.key());
        context(tls, VerifiedCertificateCache.none(), ClientAuth.REQUIRE);
    }

    private static SslContext context(TlsFiles tls, VerifiedCertificateCache known, ClientAuth clients)
            throws IOException {
        TlsCredentials credentials = new TlsCredentials(tls.ca(), tls.certificate(), tls.key(), Instant.now());
        credentials.verify(TlsCredentials.Usage.SERVER);
        try {
            SslContextBuilder builder = SslContextBuilder.forServer(credentials.key(), credentials.chain())
                    .trustManager(AuthorityTrust.in(tls.ca(), known))
                    .clientAuth(clients);
            GrpcSslContexts.configure(builder, OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK);
            return builder.protocols("TLSv1.3").build();
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the TLS files " + tls.ca() + ", " + tls.certificate() + ", " + tls.key() + " cannot be used: "
                            + e.getMessage(),
                    e);
        }
    }

    public int port() {
        return server.getPort();
    }

    /** Stops accepting calls, gives open ones a short grace period, and then cancels them. Idempotent. */
    @Override
    public void close() {
        server.shutdown();
        try {
            if (!server.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                server.shutdownNow().awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        calls.shutdown();
        sockets.close();
    }
}
