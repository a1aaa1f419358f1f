package dev.rota.coordinator.service.view;

import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.wire.operator.v1.Coordinator;
import dev.rota.wire.operator.v1.CoordinatorList;
import java.util.List;

/** Builds responses that describe the coordinators. */
public record CoordinatorViews(CoordinatorMembers members, Journal journal) {

    /** {@code confirmed} is whether a majority has confirmed that the state is current. */
    public CoordinatorList list(boolean confirmed) {

        return CoordinatorList.newBuilder()
                .setCoordinator(members.own())
                .setLeaderName(members.leaderName())
                .setTerm(journal.term())
                .setCommittedIndex(journal.committedIndex())
                .addAllCoordinators(all())
                .setMayBeOld(!confirmed)
                .setFeatureLevel(members.featureLevel())
                .build();
    }

    public List<Coordinator> all() {
        return members.all().stream().map(this::view).toList();
    }

    private Coordinator view(Journal.Member m) {

        Coordinator.Builder b = Coordinator.newBuilder()
                .setName(m.name())
                .setRole(m.role().label())
                .setConnected(m.connected())
                .setAddress(members.address(m.name()));
        m.behind().ifPresent(b::setBehind);
        members.clustersAgree(m.name()).ifPresent(b::setClustersAgree);
        members.supportedLevel(m.name()).ifPresent(b::setSupportedFeatureLevel);
        return b.build();
    }
}
