package dev.rota.coordinator.codec.domain;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.wire.journal.v1.NodesRecordedRecord;
import dev.rota.wire.journal.v1.RecordedGroupRecord;
import dev.rota.wire.journal.v1.RecordedNodeRecord;
import java.util.LinkedHashMap;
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

    private static List<RecordedNodeRecord> records(Map<String, RecordedNode> nodes) {
        return nodes.entrySet().stream()
                .map(e -> encode(e.getKey(), e.getValue()))
                .toList();
    }

    /** Stores each distinct member list once. */
    public static List<RecordedGroupRecord> groups(SortedMap<String, RecordedNode> nodes) {
        Map<List<String>, SortedMap<String, RecordedNode>> groups = new LinkedHashMap<>();
        nodes.forEach((name, node) ->
                groups.computeIfAbsent(node.members(), m -> new TreeMap<>()).put(name, node.withMembers(List.of())));
        return groups.entrySet().stream()
                .map(e -> RecordedGroupRecord.newBuilder()
                        .addAllMembers(e.getKey())
                        .addAllNodes(records(e.getValue()))
                        .build())
                .toList();
    }

    /** The nodes of a group share one instance of its member list. */
    public static SortedMap<String, RecordedNode> decodeGroups(List<RecordedGroupRecord> groups) {
        SortedMap<String, RecordedNode> nodes = new TreeMap<>();
        for (RecordedGroupRecord group : groups) {
            List<String> members = List.copyOf(group.getMembersList());
            decode(group.getNodesList()).forEach((name, node) -> nodes.put(name, node.withMembers(members)));
        }
        return nodes;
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
