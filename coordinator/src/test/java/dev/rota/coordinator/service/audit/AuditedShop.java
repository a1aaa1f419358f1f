package dev.rota.coordinator.service.audit;

import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.grpc.audit.AuditInterceptor;
import dev.rota.coordinator.grpc.operator.OperatorServices;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.runtime.audit.AuditRecorder;
import dev.rota.coordinator.runtime.audit.AutomaticChanges;
import dev.rota.coordinator.runtime.review.ReviewCommands;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.review.ReviewService;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ApprovePlanRequest;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.AuditEventList;
import dev.rota.wire.operator.v1.AuditGrpc;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlanApprovalsGrpc;
import dev.rota.wire.operator.v1.RejectPlanRequest;
import dev.rota.wire.operator.v1.Rollout;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** A {@link Shop} whose calls pass the audit interceptor. */
final class AuditedShop implements AutoCloseable {
    static final Identity ADA = new Identity.Operator("ada", Role.OPERATOR);
    static final Identity BOB = new Identity.Operator("bob", Role.OPERATOR);
    static final Identity VIC = new Identity.Operator("vic", Role.VIEWER);

    final Shop shop;
    final AuditRecorder recorder;
    final AuditTrail trail;

    private final Server server;
    private final ManagedChannel channel;
    private volatile Identity caller = ADA;
    private int requests;

    AuditedShop(Path directory, UnaryOperator<String> recipe, ClusterChecks checks)
            throws IOException, JournalException {
        shop = new Shop(directory, recipe, checks);
        Coordinator c = shop.coordinator();
        recorder = new AuditRecorder(
                c.proposer(),
                c.members(),
                (leader, events) -> CompletableFuture.failedFuture(new IOException("unreachable")),
                c.clock());
        c.proposer().intercept(new AutomaticChanges(recorder, c.proposer(), c.members()));
        c.proposer().intercept(recorder);
        c.startScripts(shop.operations());
        trail = new AuditTrail(recorder, c.stateReader());
        OperatorApi api = ShopCalls.api(shop);
        RequestGate gate = new RequestGate(c.reads(), c.members(), c.stateReader(), c.config(), Runnable::run);
        ApprovalCommands approvals = new ApprovalCommands(c.stateReader(), c.config(), c.proposer(), c.clock());
        ReviewCommands reviews = new ReviewCommands(
                c.stateReader(), c.config(), c.revisions(), c.agents(), shop.catalogue()::notes, c.proposer());
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name)
                .addService(OperatorServices.operator(api))
                .addService(OperatorServices.audit(new AuditService(gate, c.stateReader(), recorder)))
                .addService(OperatorServices.approvals(new ApprovalService(gate, approvals, api.plans())))
                .addService(OperatorServices.reviews(new ReviewService(gate, c.stateReader(), reviews, c.clock())))
                .intercept(new AuditInterceptor(trail))
                .intercept(new AsCaller())
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
    }

    private final class AsCaller implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            return Contexts.interceptCall(Context.current().withValue(Callers.IDENTITY, caller), call, headers, next);
        }
    }

    /** The channel, on which the next calls come from this caller. */
    ManagedChannel channel(Identity identity) {
        caller = identity;
        return channel;
    }

    OperatorGrpc.OperatorBlockingStub as(Identity identity) {
        return OperatorGrpc.newBlockingStub(channel(identity));
    }

    String id() {
        return "request " + ++requests;
    }

    CreatePlanRequest.Builder upgrade() {
        return CreatePlanRequest.newBuilder()
                .setRequestId(id())
                .setCluster("chat")
                .setTo("2.0");
    }

    Rollout apply(Identity identity, String plan) {
        return as(identity)
                .applyPlan(ApplyPlanRequest.newBuilder()
                        .setRequestId(id())
                        .setPlanId(plan)
                        .build());
    }

    Plan approve(Identity identity, String plan) {
        return PlanApprovalsGrpc.newBlockingStub(channel(identity))
                .approvePlan(ApprovePlanRequest.newBuilder()
                        .setRequestId(id())
                        .setPlanId(plan)
                        .build());
    }

    Plan reject(Identity identity, String plan, String reason) {
        return PlanApprovalsGrpc.newBlockingStub(channel(identity))
                .rejectPlan(RejectPlanRequest.newBuilder()
                        .setRequestId(id())
                        .setPlanId(plan)
                        .setReason(reason)
                        .build());
    }

    Rollout get(String rollout) {
        return as(VIC).getRollout(
                        GetRolloutRequest.newBuilder().setRollout(rollout).build());
    }

    Rollout reached(Rollout rollout, String state) {
        return await().until(() -> get(rollout.getId()), now -> now.getState().equals(state));
    }

    AuditEventList list(ListAuditEventsRequest.Builder filters) {
        return AuditGrpc.newBlockingStub(channel(VIC)).listAuditEvents(filters.build());
    }

    List<AuditEvent> events() {
        return list(ListAuditEventsRequest.newBuilder().setLimit(500)).getEventsList();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        shop.close();
    }
}
