package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.domain.NodeObservation;
import dev.rota.wire.journal.v1.ObservationRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

public final class ObservationCodec {
    private ObservationCodec() {}

    public static NodeObservation decode(ObservationRecord r) {
        return new NodeObservation(
                r.getNode(),
                Version.tryParse(r.getVersion()),
                r.getArtifactSha256(),
                r.getHealthy(),
                r.getUnhealthyReason(),
                r.getMembersKnown() ? Optional.of(List.copyOf(r.getMembersList())) : Optional.empty(),
                r.getReplicasKnown() ? Optional.of(sorted(r.getReplicasMap())) : Optional.empty(),
                r.getProductMs());
    }

    public static SortedMap<String, String> sorted(Map<String, String> m) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(m));
    }
}
