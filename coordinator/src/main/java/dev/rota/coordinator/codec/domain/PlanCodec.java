package dev.rota.coordinator.codec.domain;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.Safeguards;
import dev.rota.wire.journal.v1.ArtifactRecord;
import dev.rota.wire.journal.v1.BatchRecord;
import dev.rota.wire.journal.v1.LaneRecord;
import dev.rota.wire.journal.v1.MemberRecord;
import dev.rota.wire.journal.v1.PlanRecord;
import dev.rota.wire.journal.v1.PlannedStepRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Encodes and decodes plans, and computes their content address. */
public final class PlanCodec {
    private PlanCodec() {}

    /** A new plan under its content address: SHA-256 of its deterministic journal form without the id. Stored ids are never recomputed. */
    public static Plan address(Plan plan) {
        return plan.withId(digest(encode(plan.withId(""))));
    }

    /** A record's content address: SHA-256 of its deterministic encoding. */
    static String digest(MessageLite record) {
        return Digest.sha256(canonical(record));
    }

    /** The first hop is stored in the plan's own fields, for compatibility with single-hop plan records. */
    public static PlanRecord encode(Plan p) {
        PlannedHop first = p.hops().get(0);
        PlanRecord.Builder b = PlanRecord.newBuilder()
                .setId(p.id())
                .setCluster(p.cluster())
                .setProduct(p.product())
                .setRecipeDigest(p.recipeDigest())
                .setFrom(p.from().text())
                .setTo(p.to().text())
                .setMode(first.mode().label())
                .setStrategy(first.strategy().label())
                .setGateInitialMs(p.gate().initial().toMillis())
                .setGateStableMs(p.gate().stable().toMillis())
                .setGateRetryMs(p.gate().retry().toMillis())
                .setGateEveryMs(p.gate().every().toMillis())
                .setDowngrade(first.downgrade())
                .setMembersCompared(p.membersCompared())
                .setReplicasCompared(p.replicasCompared())
                .addAllMigrations(first.migrations())
                .setArtifact(encode(first.artifact()))
                .putAllBasis(p.basis())
                .setCreatedAtUs(TimeCodec.micros(p.createdAt()))
                .setCreatedBy(p.createdBy());
        first.reasons().forEach(r -> b.addReasons(EvidenceCodec.encode(r)));
        first.undo().forEach(u -> b.addUndo(EvidenceCodec.encode(u)));
        p.hops().stream().skip(1).forEach(hop -> b.addLaterHops(HopCodec.encode(hop)));
        if (!p.evidence().equals(Evidence.none())) {
            b.setEvidence(EvidenceCodec.encode(p.evidence()));
        }
        OptionsCodec.write(p, b);
        if (!p.safeguards().equals(Safeguards.NONE)) {
            b.setSafeguards(SafeguardsCodec.encode(p.safeguards()));
        }
        if (!first.rollbackPath().equals(RollbackPath.NONE)) {
            b.setWayBack(HopCodec.encode(first.rollbackPath()));
        }
        first.rollbackOf().ifPresent(t -> b.setTakesBack(HopCodec.encode(t)));
        p.path().forEach(v -> b.addPath(v.text()));
        p.members()
                .forEach(m -> b.addMembers(MemberRecord.newBuilder()
                        .setNode(m.node())
                        .setMember(m.member())
                        .setZone(m.zone())
                        .setVersion(m.version().text())
                        .setArtifactSha256(m.artifactSha256())));
        p.batches().forEach(batch -> b.addBatches(encode(batch)));
        return OperationCodec.write(p, b).build();
    }

    private static BatchRecord encode(Plan.Batch batch) {
        BatchRecord.Builder b = BatchRecord.newBuilder().setTitle(batch.title()).setSafePoint(batch.safePoint());
        for (Plan.Lane lane : batch.lanes()) {
            LaneRecord.Builder l = LaneRecord.newBuilder().setNode(lane.node());
            lane.steps().forEach(step -> l.addSteps(encode(step)));
            b.addLanes(l);
        }
        return b.build();
    }

    public static PlannedStepRecord encode(Plan.PlannedStep s) {
        PlannedStepRecord.Builder b = PlannedStepRecord.newBuilder()
                .setPhase(s.phase().label())
                .setOn(s.on().name().toLowerCase(Locale.ROOT))
                .setWithinMs(s.within().toMillis())
                .setActs(s.acts())
                .setBack(s.back())
                .setUndo(s.undo())
                .setHealthCheck(s.check() == HealthCheck.STABLE ? "" : s.check().name());
        s.estimate().ifPresent(e -> b.setEstimateMs(e.toMillis()));
        return b.build();
    }

    static ArtifactRecord encode(ArtifactRef a) {
        return ArtifactRecord.newBuilder()
                .setSha256(a.sha256())
                .setSizeBytes(a.sizeBytes())
                .setFileName(a.fileName())
                .build();
    }

    static ArtifactRef decode(ArtifactRecord a) {
        return new ArtifactRef(a.getSha256(), a.getSizeBytes(), a.getFileName());
    }

    public static Plan decode(PlanRecord r) {
        List<PlannedHop> hops = hops(r);
        return new Plan(
                r.getId(),
                OperationCodec.read(r, hops.get(0)),
                r.getCluster(),
                r.getProduct(),
                r.getRecipeDigest(),
                hops,
                r.getMembersList().stream()
                        .map(m -> new Plan.Member(
                                m.getNode(),
                                m.getMember(),
                                m.getZone(),
                                Version.parse(m.getVersion()),
                                m.getArtifactSha256()))
                        .toList(),
                r.getBatchesList().stream().map(PlanCodec::decode).toList(),
                new GateSettings(
                        Duration.ofMillis(r.getGateInitialMs()),
                        Duration.ofMillis(r.getGateStableMs()),
                        Duration.ofMillis(r.getGateRetryMs()),
                        Duration.ofMillis(r.getGateEveryMs())),
                OptionsCodec.decode(r.getPolicy().getTurns()),
                r.getMembersCompared(),
                r.getReplicasCompared(),
                SafeguardsCodec.decode(r.getSafeguards()),
                EvidenceCodec.decode(r.getEvidence()),
                OptionsCodec.decode(r),
                ObservationCodec.sorted(r.getBasisMap()),
                TimeCodec.instant(r.getCreatedAtUs()),
                r.getCreatedBy());
    }

    private static List<PlannedHop> hops(PlanRecord r) {
        List<PlannedHop> later =
                r.getLaterHopsList().stream().map(HopCodec::decode).toList();
        Version to = later.isEmpty() ? Version.parse(r.getTo()) : later.get(0).from();
        List<PlannedHop> hops = new ArrayList<>();
        hops.add(new PlannedHop(
                Version.parse(r.getFrom()),
                to,
                0,
                HopCodec.mode(r.getMode()),
                HopCodec.strategy(r.getStrategy()),
                r.getReasonsList().stream().map(EvidenceCodec::decode).toList(),
                r.getMigrationsList(),
                r.getDowngrade(),
                decode(r.getArtifact()),
                r.getUndoList().stream().map(EvidenceCodec::decode).toList(),
                HopCodec.decode(r.getWayBack()),
                r.hasTakesBack() ? Optional.of(HopCodec.decode(r.getTakesBack())) : Optional.empty()));
        hops.addAll(later);
        return hops;
    }

    private static Plan.Batch decode(BatchRecord b) {
        return new Plan.Batch(
                b.getTitle(),
                b.getLanesList().stream()
                        .map(l -> new Plan.Lane(
                                l.getNode(),
                                l.getStepsList().stream().map(PlanCodec::decode).toList()))
                        .toList(),
                b.getSafePoint());
    }

    public static Plan.PlannedStep decode(PlannedStepRecord s) {
        return new Plan.PlannedStep(
                phase(s.getPhase()),
                On.valueOf(s.getOn().toUpperCase(Locale.ROOT)),
                Duration.ofMillis(s.getWithinMs()),
                s.getActs(),
                s.hasEstimateMs() ? Optional.of(Duration.ofMillis(s.getEstimateMs())) : Optional.empty(),
                s.getBack(),
                s.getUndo(),
                s.getHealthCheck().isEmpty() ? HealthCheck.STABLE : HealthCheck.valueOf(s.getHealthCheck()));
    }

    public static Phase phase(String label) {
        return Phase.of(label).orElseThrow(() -> unknown("phase", label));
    }

    public static IllegalArgumentException unknown(String what, String value) {
        return new IllegalArgumentException("unknown " + what + " '" + value + "'");
    }

    private static byte[] canonical(MessageLite record) {
        byte[] bytes = new byte[record.getSerializedSize()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.useDeterministicSerialization();
        try {
            record.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }
}
