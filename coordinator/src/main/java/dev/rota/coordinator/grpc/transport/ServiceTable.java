package dev.rota.coordinator.grpc.transport;

import dev.rota.coordinator.security.Identity;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Binds the methods of a gRPC service to methods of the service layer. Binding fails unless every method has been added. */
public final class ServiceTable implements BindableService {
    private final ServerServiceDefinition.Builder methods;

    public ServiceTable(ServiceDescriptor service) {
        this.methods = ServerServiceDefinition.builder(service);
    }

    public <Q, A> ServiceTable unary(
            MethodDescriptor<Q, A> method, BiFunction<Identity, Q, CompletableFuture<A>> handler) {
        return anonymous(method, request -> handler.apply(Callers.require(), request));
    }

    /** Adds a unary method for callers that have no certificate yet. */
    public <Q, A> ServiceTable anonymous(MethodDescriptor<Q, A> method, Function<Q, CompletableFuture<A>> handler) {
        methods.addMethod(
                method, ServerCalls.asyncUnaryCall((request, to) -> GrpcCalls.reply(to, handler.apply(request))));
        return this;
    }

    public <Q, A> ServiceTable stream(MethodDescriptor<Q, A> method, GrpcCalls.Streaming<Q, A> handler) {
        methods.addMethod(
                method, ServerCalls.asyncServerStreamingCall((request, to) -> GrpcCalls.stream(request, to, handler)));
        return this;
    }

    public <Q, A> ServiceTable upload(MethodDescriptor<Q, A> method, GrpcCalls.Uploading<Q, A> handler) {
        methods.addMethod(method, ServerCalls.asyncClientStreamingCall(to -> GrpcCalls.upload(to, handler)));
        return this;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return methods.build();
    }
}
