package dev.rota.coordinator.codec.domain;

import dev.rota.contract.Version;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.wire.journal.v1.NodesRecordedRecord;
import dev.rota.wire.journal.v1.RecordedNodeRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes the expected state of nodes. */
public final class RecordedNodeCodec {
    private RecordedNodeCodec() {}

    public static NodesRecordedRecord encode(Map<String, RecordedNode> nodes) {
        return NodesRecordedRecord.newBuilder().addAllNodes(records(nodes)).build();
    }

    public static List<RecordedNodeRecord> records(Map<String, RecordedNode> nodes) {
        return nodes.entrySet().stream()
                .map(e -> encode(e.getKey(), e.getValue()))
                .toList();
    }

    public static SortedMap<String, RecordedNode> decode(NodesRecordedRecord r) {
        return decode(r.getNodesList());
    }

    public static SortedMap<String, RecordedNode> decode(List<RecordedNodeRecord> records) {
        SortedMap<String, RecordedNode> all = new TreeMap<>();
        records.forEach(r -> all.put(r.getNode(), decode(r)));
        return all;
    }

    private static RecordedNodeRecord encode(String node, RecordedNode n) {
        RecordedNodeRecord.Builder b = RecordedNodeRecord.newBuilder()
                .setNode(node)
                .setVersion(n.version().text())
                .setArtifactSha256(n.artifactSha256())
                .setRecipeDigest(n.recipeDigest())
                .addAllMembers(n.members())
                .setAtUs(TimeCodec.micros(n.at()))
                .setBy(n.by())
                .setReason(n.reason())
                .addAllDrift(n.drift());
        n.driftSince().ifPresent(t -> b.setDriftSinceUs(TimeCodec.micros(t)));
        return b.build();
    }

    private static RecordedNode decode(RecordedNodeRecord r) {
        return new RecordedNode(
                Version.parse(r.getVersion()),
                r.getArtifactSha256(),
                r.getRecipeDigest(),
                r.getMembersList(),
                TimeCodec.instant(r.getAtUs()),
                r.getBy(),
                r.getReason(),
                r.getDriftList(),
                r.hasDriftSinceUs() ? Optional.of(TimeCodec.instant(r.getDriftSinceUs())) : Optional.empty());
    }
}
