package dev.rota.coordinator.service;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.wire.operator.v1.AcceptDataRequest;
import dev.rota.wire.operator.v1.AcceptedData;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Keeps the operators' standing answers about a cluster's data. See {@link OperatorApi} for the contract. */
public final class DataService {
    private static final int MAX_NAME = 255;
    private static final int MAX_NAMES = 200;

    private final RequestGate gate;
    private final StateReader state;
    private final Proposer proposer;

    DataService(RequestGate gate, StateReader state, Proposer proposer) {
        this.gate = gate;
        this.state = state;
        this.proposer = proposer;
    }

    /** A name need not be known yet, so that an answer can precede an unattended run. */
    public CompletableFuture<AcceptedData> accept(Identity caller, AcceptDataRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.cluster(q.getCluster()), by -> {
            Requests.requestId(q.getRequestId());
            gate.requireCluster(q.getCluster());
            gate.requireLevel(FeatureLevel.KEPT_WRITES, "accepted data");
            for (String name : q.getNamesList()) {
                if (name.isBlank() || name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
                    throw Requests.usage("a place's name must be one line of 1 to " + MAX_NAME + " characters");
                }
            }
            return gate.respond(
                    proposer.submit(
                            () -> Optional.ofNullable(state.get().requests().get(q.getRequestId())), () -> store(q)),
                    stored -> AcceptedData.newBuilder()
                            .setCluster(q.getCluster())
                            .addAllNames(state.get().registry().acceptedData(q.getCluster()))
                            .build());
        });
    }

    private String store(AcceptDataRequest q) throws Refusal {
        Registry registry = state.get().registry();
        SortedSet<String> names = new TreeSet<>(registry.acceptedData(q.getCluster()));
        for (String name : q.getNamesList()) {
            if (!q.getRevoke()) {
                names.add(name);
            } else if (!names.remove(name)) {
                throw new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        "'" + name + "' is not among the accepted places of " + q.getCluster() + ": " + names);
            }
        }
        if (names.size() > MAX_NAMES) {
            throw Requests.usage("a cluster can have at most " + MAX_NAMES + " accepted places");
        }
        return proposer.propose(new Entry.RegistryChanged(
                q.getRequestId(), q.getCluster(), registry.withAcceptedData(q.getCluster(), names)));
    }
}
