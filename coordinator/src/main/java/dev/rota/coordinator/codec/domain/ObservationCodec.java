package dev.rota.coordinator.codec.domain;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.AddOn;
import dev.rota.coordinator.domain.inventory.BackupInventory;
import dev.rota.coordinator.domain.inventory.DataPlace;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.HotFix;
import dev.rota.coordinator.domain.inventory.LoggedError;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedConfiguration;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.wire.agent.v1.ConfigurationReport;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.journal.v1.ObservationRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts node observations from wire messages, and to and from journal records. */
public final class ObservationCodec {
    private ObservationCodec() {}

    /**
     * Converts an agent's observation and stamps it with the leader's clock.
     *
     * @param before the previous observation, whose unchanged values are shared
     * @param members the list that the message contains or refers to
     * @param voters the voter list that the message contains or refers to
     */
    public static NodeObservation fromWire(
            String node,
            Observation o,
            Instant at,
            Optional<NodeObservation> before,
            Optional<List<String>> members,
            Optional<List<String>> voters) {
        return new NodeObservation(
                node,
                at,
                o.getMember(),
                before.flatMap(NodeObservation::version)
                        .filter(v -> v.text().equals(o.getRunningVersion()))
                        .or(() -> Version.tryParse(o.getRunningVersion())),
                o.getArtifactSha256(),
                o.getHealthy(),
                o.getUnhealthyReason(),
                members,
                o.getReplicasKnown() ? Optional.of(sorted(o.getReplicasMap())) : Optional.empty(),
                o.getDiskFreeBytes(),
                List.copyOf(o.getProblemsList()),
                o.getProductMs(),
                o.getMaster().isEmpty() ? Optional.empty() : Optional.of(o.getMaster()),
                survey(o),
                voters,
                o.hasStopObjection() ? Optional.of(o.getStopObjection()) : Optional.empty(),
                o.hasNotStopped() ? Optional.of(o.getNotStopped()) : Optional.empty(),
                Optional.of(o.getSmoke())
                        .filter(s -> o.hasSmoke())
                        .map(s -> new SmokeReport(
                                List.copyOf(s.getTestsList()),
                                sorted(s.getFailuresMap()),
                                List.copyOf(s.getFailedChecksList()),
                                s.getErrorsList().stream()
                                        .map(e -> new LoggedError(e.getKind(), e.getRollout(), e.getText()))
                                        .toList(),
                                s.getWithoutLogins())),
                new GroupId(o.getRole(), o.getShard()),
                List.copyOf(o.getStopCausesList()),
                o.getExited(),
                List.copyOf(o.getLogList()),
                Version.tryParse(o.getInstalledVersion()),
                Optional.of(Duration.ofMillis(o.getUptimeMs())).filter(any -> o.hasUptimeMs()),
                CensusBaseline.parse(o.getCensusMap()),
                o.hasConfiguration() ? Optional.of(configuration(o.getConfiguration())) : Optional.empty(),
                o.getHotFixesList().stream()
                        .map(fix -> new HotFix(fix.getName(), fix.getDigest(), fix.getOnlyLoaded()))
                        .toList());
    }

    private static ObservedConfiguration configuration(ConfigurationReport c) {
        return new ObservedConfiguration(
                c.getDigest(),
                sorted(c.getFilesMap()),
                sorted(c.getChangesMap()),
                List.copyOf(c.getPendingList()),
                Activation.of(c.getActivation()),
                List.copyOf(c.getProblemsList()),
                List.copyOf(c.getExpiriesList()),
                c.getError(),
                Optional.of(Instant.ofEpochSecond(c.getLastGood().getSeconds())).filter(any -> c.hasLastGood()),
                c.getLoaded(),
                c.getUndoableRollout());
    }

    private static Optional<Survey> survey(Observation o) {
        if (!o.getSurveyKnown() && o.getSurveyError().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Survey(
                o.getSurveyKnown() ? o.getFactsMap() : Map.of(),
                o.getWarningsList(),
                o.getSurveyError(),
                o.getRollbackObstacle(),
                o.getRollbackVersionsList().stream()
                        .flatMap(v -> Version.tryParse(v).stream())
                        .toList(),
                Version.tryParse(o.getInstalledVersion()),
                Optional.of(o.getBackups())
                        .filter(b -> o.hasBackups())
                        .map(b -> new BackupInventory(
                                Set.copyOf(b.getArchivesList()),
                                b.getComplete(),
                                b.getMountsList().stream()
                                        .map(m -> new BackupInventory.Mount(
                                                m.getName(),
                                                m.getSize(),
                                                m.getShared(),
                                                Set.copyOf(m.getMissingFromList())))
                                        .toList(),
                                List.copyOf(b.getDamagedList()))),
                Version.tryParse(o.getDataVersion()),
                o.getAddOnsList().stream()
                        .flatMap(
                                a -> Version.tryParse(a.getNewest())
                                        .map(newest -> new AddOn(a.getName(), newest, a.getLogin()))
                                        .stream())
                        .toList(),
                o.getPlacesList().stream()
                        .map(p -> new DataPlace(DataPlace.State.of(p.getState()), p.getName(), p.getDetail()))
                        .toList()));
    }

    /**
     * The encoded {@link ObservationRecord} of each observation, in order. For a large cluster this is a rollout's largest entry. Most of
     * it is the member list that all nodes share, so that list is encoded once and copied.
     */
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

    /** Concatenates the fields before the member list, the encoded list and the remaining fields. */
    private static ByteString encode(NodeObservation o, byte[] listing) {
        ObservationRecord before = ObservationRecord.newBuilder()
                .setNode(o.node())
                .setAtUs(TimeCodec.micros(o.at()))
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
                TimeCodec.instant(r.getAtUs()),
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
