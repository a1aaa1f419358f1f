package dev.rota.coordinator.service;

import dev.rota.coordinator.runtime.quorum.MemberChanges;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.coordinator.service.view.CoordinatorViews;
import dev.rota.wire.operator.v1.ChangeCoordinatorRequest;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.StepDownRequest;
import java.util.concurrent.CompletableFuture;

/** Manages the coordinators. See {@link OperatorApi} for the contract. */
public final class MembershipService {
    private static final int MAX_NAME = 63;
    private final RequestGate gate;
    private final MemberChanges changes;
    private final CoordinatorViews views;

    MembershipService(RequestGate gate, MemberChanges changes, CoordinatorViews views) {
        this.gate = gate;
        this.changes = changes;
        this.views = views;
    }

    /** Lists the members, even without a leader. */
    public CompletableFuture<CoordinatorList> list(Identity caller, ListCoordinatorsRequest q) {
        return gate.readEvenIfStale(caller, Requirement.NONE, views::list);
    }

    /** Makes a connected coordinator a voter; admins only. */
    public CompletableFuture<CoordinatorList> add(Identity caller, ChangeCoordinatorRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            Requests.requestId(q.getRequestId());
            Requests.text("a name", q.getName(), MAX_NAME);
            return gate.respond(changes.add(q.getName()), done -> views.list(true));
        });
    }

    /** Removes a voter if a majority remains; admins only. */
    public CompletableFuture<CoordinatorList> remove(Identity caller, ChangeCoordinatorRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            Requests.requestId(q.getRequestId());
            Requests.text("a name", q.getName(), MAX_NAME);
            return gate.respond(changes.remove(q.getRequestId(), q.getName()), done -> views.list(true));
        });
    }

    /** Hands over the leadership; admins only. */
    public CompletableFuture<CoordinatorList> stepDown(Identity caller, StepDownRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            Requests.requestId(q.getRequestId());
            return gate.respond(changes.stepDown(q.getTerm()), views::list);
        });
    }
}
