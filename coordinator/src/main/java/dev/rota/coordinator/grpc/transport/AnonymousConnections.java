package dev.rota.coordinator.grpc.transport;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Closes connections without a client certificate after a short time, so that unauthenticated clients cannot keep sockets open. */
final class AnonymousConnections extends ServerTransportFilter {
    /** An enrolment waits for at most one commit. */
    private static final long LIFETIME_SECONDS = 20;

    private final Map<SocketAddress, Channel> inHandshake = new ConcurrentHashMap<>();

    /** Observes what this socket accepts. */
    <C extends Channel> C observe(C serverChannel) {
        serverChannel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                Channel accepted = (Channel) message;
                SocketAddress from = accepted.remoteAddress();
                if (from != null) {
                    inHandshake.put(from, accepted);
                    Object unused = accepted.closeFuture().addListener(closed -> inHandshake.remove(from, accepted));
                }
                context.fireChannelRead(message);
            }
        });
        return serverChannel;
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        SocketAddress from = attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        Channel channel = from == null ? null : inHandshake.remove(from);
        if (channel != null && IdentityInterceptor.certificate(attributes).isEmpty()) {
            // From the head of the pipeline: gRPC's handler would wait for calls to end.
            Object unused = channel.eventLoop()
                    .schedule(
                            () -> {
                                ChannelHandlerContext head = channel.pipeline().firstContext();
                                Object unusedToo = head == null ? channel.close() : head.close();
                            },
                            LIFETIME_SECONDS,
                            TimeUnit.SECONDS);
        }
        return attributes;
    }
}
