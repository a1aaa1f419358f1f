package dev.rota.coordinator.legacy.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.domain.NodeObservation;
import dev.rota.wire.journal.v1.ObservationRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code codec.ObservationCodec} as of journal format 6. */
public final class ObservationCodec {
    private ObservationCodec() {}

    public static List<ByteString> encode(Collection<NodeObservation> view) {
        List<ByteString> records = new ArrayList<>(view.size());
        Optional<List<String>> members = Optional.empty();
        byte[] listing = listing(members);
        for (NodeObservation o : view) {
            if (!o.members().equals(members)) {
                members = o.members();
                listing = listing(members);
            }
            records.add(encode(o, listing));
        }
        return records;
    }

    private static byte[] listing(Optional<List<String>> members) {
        return ObservationRecord.newBuilder()
                .setMembersKnown(members.isPresent())
                .addAllMembers(members.orElse(List.of()))
                .build()
                .toByteArray();
    }

    private static ByteString encode(NodeObservation o, byte[] listing) {
        ObservationRecord before = ObservationRecord.newBuilder()
                .setNode(o.node())
                .setAtUs(Times.micros(o.at()))
                .setMember(o.member())
                .setVersion(o.version().map(Version::text).orElse(""))
                .setArtifactSha256(o.artifactSha256())
                .setHealthy(o.healthy())
                .setUnhealthyReason(o.unhealthyReason())
                .build();
        ObservationRecord behind = ObservationRecord.newBuilder()
                .setReplicasKnown(o.replicas().isPresent())
                .putAllReplicas(o.replicas().orElse(Collections.emptySortedMap()))
                .setDiskFreeBytes(o.diskFreeBytes())
                .addAllProblems(o.problems())
                .setProductMs(o.productMs())
                .build();
        byte[] bytes = new byte[before.getSerializedSize() + listing.length + behind.getSerializedSize()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            before.writeTo(out);
            out.writeRawBytes(listing);
            behind.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException("an array cannot fail", e);
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    public static NodeObservation decode(ObservationRecord r) {
        return new NodeObservation(
                r.getNode(),
                Times.instant(r.getAtUs()),
                r.getMember(),
                Version.tryParse(r.getVersion()),
                r.getArtifactSha256(),
                r.getHealthy(),
                r.getUnhealthyReason(),
                r.getMembersKnown() ? Optional.of(List.copyOf(r.getMembersList())) : Optional.empty(),
                r.getReplicasKnown() ? Optional.of(sorted(r.getReplicasMap())) : Optional.empty(),
                r.getDiskFreeBytes(),
                List.copyOf(r.getProblemsList()),
                r.getProductMs(),
                Optional.empty());
    }

    public static SortedMap<String, String> sorted(Map<String, String> m) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(m));
    }
}
