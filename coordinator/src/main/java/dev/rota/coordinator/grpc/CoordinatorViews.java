package dev.rota.coordinator.grpc;

import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.Members;
import dev.rota.wire.operator.v1.Coordinator;
import dev.rota.wire.operator.v1.CoordinatorList;
import java.util.List;

/** Coordinators as operators see them. */
final class CoordinatorViews {

    private final Members members;
    private final Journal journal;

    CoordinatorViews(Members members, Journal journal) {
        this.members = members;
        this.journal = journal;
    }

    /** {@code confirmed}: a majority has confirmed that nothing is missing. */
    CoordinatorList list(boolean confirmed) {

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

    List<Coordinator> all() {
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
