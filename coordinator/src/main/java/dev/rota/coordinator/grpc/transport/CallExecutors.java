package dev.rota.coordinator.grpc.transport;

import dev.rota.wire.agent.v1.AgentLinkGrpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import java.util.concurrent.Executor;

/**
 * Selects the executor for a call. Agent messages are only forwarded, so they stay on the transport thread to avoid a
 * thread switch per message. Other calls may block.
 */
final class CallExecutors implements ServerCallExecutorSupplier {
    private final Executor waiting;

    CallExecutors(Executor waiting) {
        this.waiting = waiting;
    }

    @Override
    public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata metadata) {
        return call.getMethodDescriptor()
                        .getFullMethodName()
                        .equals(AgentLinkGrpc.getConnectMethod().getFullMethodName())
                ? Runnable::run
                : waiting;
    }
}
