package dev.rota.cli.client;

import dev.rota.wire.operator.v1.CancelRehearsalRequest;
import dev.rota.wire.operator.v1.GetRehearsalRequest;
import dev.rota.wire.operator.v1.OverrideRehearsalRequest;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RehearsalsGrpc;
import dev.rota.wire.operator.v1.StartRehearsalRequest;

/** The calls of the service {@code Rehearsals}. */
public final class RehearsalClient {
    private final OperatorClient client;

    public RehearsalClient(OperatorClient client) {
        this.client = client;
    }

    /** An empty {@code node} lets the coordinator choose. */
    public Rehearsal start(String requestId, String plan, String node) {
        return client.call(
                RehearsalsGrpc.getStartRehearsalMethod(),
                StartRehearsalRequest.newBuilder()
                        .setRequestId(requestId)
                        .setPlanId(plan)
                        .setNode(node)
                        .build());
    }

    public Rehearsal get(String subject) {
        return client.call(
                RehearsalsGrpc.getGetRehearsalMethod(),
                GetRehearsalRequest.newBuilder().setSubject(subject).build());
    }

    public Rehearsal cancel(String requestId, String subject) {
        return client.call(
                RehearsalsGrpc.getCancelRehearsalMethod(),
                CancelRehearsalRequest.newBuilder()
                        .setRequestId(requestId)
                        .setSubject(subject)
                        .build());
    }

    public Rehearsal override(String requestId, String subject, String reason) {
        return client.call(
                RehearsalsGrpc.getOverrideRehearsalMethod(),
                OverrideRehearsalRequest.newBuilder()
                        .setRequestId(requestId)
                        .setSubject(subject)
                        .setReason(reason)
                        .build());
    }
}
