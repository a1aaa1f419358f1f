package dev.rota.coordinator.service.remedy;

import com.google.protobuf.Message;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.audit.AuditTrail;
import dev.rota.coordinator.service.audit.AuditedCall;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What the execution of a remedy uses.
 *
 * @param trail records each step, like the gRPC method that does the same
 * @param timer completes after that time
 */
public record RemedyContext(
        RequestGate gate,
        OperatorApi api,
        StateReader state,
        ClusterConfig config,
        Optional<AuditTrail> trail,
        Function<Duration, CompletableFuture<Void>> timer,
        Clock clock) {

    /** Completes after that time, and not on the event loop. */
    CompletableFuture<Boolean> pause(Duration time) {
        return gate.respond(timer.apply(time), passed -> true);
    }

    /** Sends a request in an operator's name, unless their rights have ended since they chose the remedy. */
    <Q extends Message, A extends Message> CompletableFuture<A> send(
            Identity.Operator caller,
            Instant chosenAt,
            String method,
            BiFunction<Identity, Q, CompletableFuture<A>> service,
            Q request) {
        ApprovalPolicy rights = new ApprovalPolicy(state, config);
        Optional<String> ended =
                rights.revokedSince(caller.name(), chosenAt).or(() -> rights.endedAtProvider(caller.name()));
        if (ended.isPresent()) {
            return CompletableFuture.failedFuture(new Refusal(Refusal.Kind.DENIED, ended.get()));
        } else if (trail.isEmpty()) {
            return service.apply(caller, request);
        }
        AuditedCall call = trail.get().call(Optional.of(caller), "remedy", "remedy", method);
        try {
            call.request(request);
        } catch (Refusal no) {
            return CompletableFuture.failedFuture(no);
        }
        return service.apply(caller, request).whenComplete((response, failure) -> {
            if (failure == null) {
                call.response(response);
                call.succeeded();
            } else {
                call.failed(Futures.cause(failure));
            }
        });
    }
}
