package dev.rota.coordinator.sim;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.wire.agent.v1.Observation;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What an agent says of its node. */
final class Observations {
    private Observations() {}

    static Observation toWire(long request, NodeObservation o) {
        SortedMap<String, String> none = new TreeMap<>();
        Observation.Builder b = Observation.newBuilder()
                .setRequestId(request)
                .setAt(TimeCodec.timestamp(o.at()))
                .setMember(o.member())
                .setRunningVersion(o.version().map(Version::text).orElse(""))
                .setArtifactSha256(o.artifactSha256())
                .setHealthy(o.healthy())
                .setUnhealthyReason(o.unhealthyReason())
                .setMembersKnown(o.members().isPresent())
                .addAllMembers(o.members().orElse(List.of()))
                .setReplicasKnown(o.replicas().isPresent())
                .putAllReplicas(o.replicas().orElse(none))
                .setDiskFreeBytes(o.diskFreeBytes())
                .setProductMs((int) o.productMs())
                .setMaster(o.master().orElse(""));
        if (!o.answers()) {
            // Unless the model says otherwise, a product that does not answer has stopped.
            b.setNotStopped(o.notStopped().orElse(""));
        }
        return b.build();
    }
}
