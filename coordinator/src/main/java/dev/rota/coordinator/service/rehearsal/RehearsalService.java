package dev.rota.coordinator.service.rehearsal;

import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.rehearsal.RehearsalCommands;
import dev.rota.coordinator.runtime.rehearsal.RehearsalLookup;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.view.RehearsalViews;
import dev.rota.wire.operator.v1.CancelRehearsalRequest;
import dev.rota.wire.operator.v1.GetRehearsalRequest;
import dev.rota.wire.operator.v1.OverrideRehearsalRequest;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.StartRehearsalRequest;
import java.util.concurrent.CompletableFuture;

/** Starts, shows, cancels and overrides rehearsals. See {@code OperatorApi} for the contract. */
public final class RehearsalService {
    private final RequestGate gate;
    private final StateReader state;
    private final RehearsalCommands commands;

    public RehearsalService(RequestGate gate, StateReader state, RehearsalCommands commands) {
        this.gate = gate;
        this.state = state;
        this.commands = commands;
    }

    public CompletableFuture<Rehearsal> start(Identity caller, StartRehearsalRequest q) {
        return gate.call(
                caller,
                Role.OPERATOR,
                rights -> {
                    rights.changePlan(q.getPlanId());
                    if (!q.getNode().isEmpty()) {
                        rights.node(q.getNode());
                    }
                },
                by -> {
                    Requests.requestId(q.getRequestId());
                    return gate.respond(commands.start(q.getRequestId(), q.getPlanId(), q.getNode(), by), this::view);
                });
    }

    public CompletableFuture<Rehearsal> get(Identity caller, GetRehearsalRequest q) {
        return gate.read(
                caller,
                rights -> rights.rehearsal(q.getSubject()),
                () -> view(RehearsalLookup.newest(state, q.getSubject())));
    }

    public CompletableFuture<Rehearsal> cancel(Identity caller, CancelRehearsalRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.rehearsal(q.getSubject()), by -> {
            Requests.requestId(q.getRequestId());
            return gate.respond(commands.cancel(q.getRequestId(), q.getSubject(), by), this::view);
        });
    }

    /** Needs an admin and a reason. */
    public CompletableFuture<Rehearsal> override(Identity caller, OverrideRehearsalRequest q) {
        return gate.call(caller, Role.ADMIN, rights -> rights.rehearsal(q.getSubject()), by -> {
            Requests.requestId(q.getRequestId());
            Requests.text("a reason", q.getReason(), Requests.MAX_TEXT);
            if (q.getReason().isBlank()) {
                throw Requests.usage("overriding a failed rehearsal needs a reason");
            }
            return gate.respond(commands.override(q.getRequestId(), q.getSubject(), q.getReason(), by), this::view);
        });
    }

    private Rehearsal view(dev.rota.coordinator.domain.rehearsal.Rehearsal rehearsal) {
        return RehearsalViews.of(rehearsal)
                .setProgress(commands.progress(rehearsal))
                .build();
    }
}
