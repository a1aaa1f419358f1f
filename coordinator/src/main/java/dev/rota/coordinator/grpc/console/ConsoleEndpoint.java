package dev.rota.coordinator.grpc.console;

import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.wire.operator.v1.ConsoleLink;
import dev.rota.wire.operator.v1.CreateConsoleLinkRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.HtmlReport;
import dev.rota.wire.operator.v1.WebConsoleGrpc;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Exposes sign-in links and HTML reports over gRPC. */
public final class ConsoleEndpoint extends WebConsoleGrpc.WebConsoleImplBase {
    private final SessionService sessions;
    private final Supplier<String> fingerprint;
    private final BiFunction<Identity, GetRolloutRequest, CompletableFuture<HtmlReport>> reports;

    /** {@code fingerprint} is that of the console's certificate. */
    public ConsoleEndpoint(
            SessionService sessions,
            Supplier<String> fingerprint,
            BiFunction<Identity, GetRolloutRequest, CompletableFuture<HtmlReport>> reports) {
        this.sessions = sessions;
        this.fingerprint = fingerprint;
        this.reports = reports;
    }

    @Override
    public void createConsoleLink(CreateConsoleLinkRequest request, StreamObserver<ConsoleLink> to) {
        GrpcCalls.unary(
                request,
                to,
                (caller, q) -> sessions.createLink(
                                caller, caller.describe(Callers.certificate().orElseThrow()), q)
                        .thenApply(link -> link.toBuilder()
                                .setCertificateSha256(fingerprint.get())
                                .build()));
    }

    @Override
    public void getHtmlReport(GetRolloutRequest request, StreamObserver<HtmlReport> to) {
        GrpcCalls.unary(request, to, reports);
    }
}
