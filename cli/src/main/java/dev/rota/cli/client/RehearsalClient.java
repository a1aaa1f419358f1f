package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.RefusalCode;
import dev.rota.wire.operator.v1.CancelRehearsalRequest;
import dev.rota.wire.operator.v1.GetRehearsalRequest;
import dev.rota.wire.operator.v1.OverrideRehearsalRequest;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RehearsalsGrpc;
import dev.rota.wire.operator.v1.StartRehearsalRequest;
import io.grpc.MethodDescriptor;

/** The calls of the service {@code Rehearsals}, which older coordinators lack. */
public final class RehearsalClient {
    private final OperatorClient client;

    public RehearsalClient(OperatorClient client) {
        this.client = client;
    }

    /** An empty {@code node} lets the coordinator choose. */
    public Rehearsal start(String requestId, String plan, String node) {
        return call(
                RehearsalsGrpc.getStartRehearsalMethod(),
                StartRehearsalRequest.newBuilder()
                        .setRequestId(requestId)
                        .setPlanId(plan)
                        .setNode(node)
                        .build());
    }

    public Rehearsal get(String subject) {
        return call(
                RehearsalsGrpc.getGetRehearsalMethod(),
                GetRehearsalRequest.newBuilder().setSubject(subject).build());
    }

    public Rehearsal cancel(String requestId, String subject) {
        return call(
                RehearsalsGrpc.getCancelRehearsalMethod(),
                CancelRehearsalRequest.newBuilder()
                        .setRequestId(requestId)
                        .setSubject(subject)
                        .build());
    }

    public Rehearsal override(String requestId, String subject, String reason) {
        return call(
                RehearsalsGrpc.getOverrideRehearsalMethod(),
                OverrideRehearsalRequest.newBuilder()
                        .setRequestId(requestId)
                        .setSubject(subject)
                        .setReason(reason)
                        .build());
    }

    private <Q> Rehearsal call(MethodDescriptor<Q, Rehearsal> method, Q request) {
        try {
            return client.call(method, request);
        } catch (CommandFailure failure) {
            if (CallFailures.unimplemented(failure)) {
                throw CommandFailure.refused(
                                ExitCode.REFUSED,
                                "the coordinators are too old for rehearsals; nothing was started",
                                RefusalCode.FEATURE_LEVEL.name(),
                                failure)
                        .hint("upgrade all coordinators");
            }
            throw failure;
        }
    }
}
