package dev.rota.coordinator.grpc.transport;

import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.ThreadPerTaskExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Owns the server's I/O threads and its listening socket, guarded by a {@link HandshakeGate}. */
final class ServerSockets implements AutoCloseable {
    private final EventLoopGroup accepting = group("accept", 1);
    private final EventLoopGroup serving =
            group("serve", Math.max(2, Runtime.getRuntime().availableProcessors()));
    private final HandshakeGate gate = new HandshakeGate();
    private final AnonymousConnections anonymous = new AnonymousConnections();

    private static EventLoopGroup group(String name, int threads) {
        IoHandlerFactory handlers = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        Executor starting = new ThreadPerTaskExecutor(new DefaultThreadFactory(name, true));
        return new MultiThreadIoEventLoopGroup(threads, starting, new EventLoopChooser(), handlers);
    }

    /** Sets the threads and the socket on the server's builder. */
    void configure(NettyServerBuilder builder) {
        builder.bossEventLoopGroup(accepting)
                .workerEventLoopGroup(serving)
                .channelFactory(this::open)
                .addTransportFilter(gate)
                .addTransportFilter(anonymous);
    }

    private ServerChannel open() {
        ServerChannel channel = Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        return anonymous.observe(gate.guard(channel));
    }

    /** Ends the threads; the server must have stopped before. */
    @Override
    public void close() {
        Object unused = accepting.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        Object unusedToo = serving.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
