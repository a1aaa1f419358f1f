package dev.rota.coordinator.grpc.operator;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.InventoryService;
import dev.rota.wire.inventory.v1.AddNodeRequest;
import dev.rota.wire.inventory.v1.InventoryChange;
import dev.rota.wire.inventory.v1.NodeInventoryGrpc;
import dev.rota.wire.inventory.v1.RemoveNodeRequest;
import dev.rota.wire.inventory.v1.ReplaceNodeRequest;
import io.grpc.stub.StreamObserver;

/** Exposes {@link InventoryService} over gRPC. */
public final class InventoryEndpoint extends NodeInventoryGrpc.NodeInventoryImplBase {
    private final InventoryService service;

    public InventoryEndpoint(InventoryService service) {
        this.service = service;
    }

    @Override
    public void addNode(AddNodeRequest q, StreamObserver<InventoryChange> to) {
        GrpcCalls.unary(q, to, service::add);
    }

    @Override
    public void replaceNode(ReplaceNodeRequest q, StreamObserver<InventoryChange> to) {
        GrpcCalls.unary(q, to, service::replace);
    }

    @Override
    public void removeNode(RemoveNodeRequest q, StreamObserver<InventoryChange> to) {
        GrpcCalls.unary(q, to, service::remove);
    }
}
