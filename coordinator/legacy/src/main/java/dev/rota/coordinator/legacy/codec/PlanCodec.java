package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.contract.Recipe.GateSettings;
import dev.rota.coordinator.legacy.contract.Recipe.On;
import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.PlannedHop;
import dev.rota.wire.journal.v1.BatchRecord;
import dev.rota.wire.journal.v1.PlanRecord;
import dev.rota.wire.journal.v1.PlannedStepRecord;
import dev.rota.wire.journal.v1.ReasonRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

public final class PlanCodec {
    private PlanCodec() {}

    static PlannedStepRecord encode(Plan.PlannedStep s) {
        PlannedStepRecord.Builder b = PlannedStepRecord.newBuilder()
                .setPhase(s.phase().label())
                .setOn(s.on().name().toLowerCase(Locale.ROOT))
                .setWithinMs(s.within().toMillis())
                .setActs(s.acts())
                .setBack(s.back())
                .setUndo(s.undo());
        s.estimate().ifPresent(e -> b.setEstimateMs(e.toMillis()));
        return b.build();
    }

    public static Plan decode(PlanRecord r) {
        return new Plan(
                r.getId(),
                r.getCluster(),
                r.getProduct(),
                r.getRecipeDigest(),
                hops(r),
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
                r.getMaxUnavailable(),
                r.getMinServing(),
                r.getMembersCompared(),
                r.getReplicasCompared(),
                EvidenceCodec.decode(r.getEvidence()),
                PolicyCodec.decode(r.getPolicy()),
                r);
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
                r.getReasonsList().stream().map(ReasonRecord::getCode).toList(),
                r.getDowngrade(),
                r.getArtifact(),
                HopCodec.decode(r.getWayBack()),
                r.hasTakesBack() ? Optional.of(HopCodec.decode(r.getTakesBack())) : Optional.empty(),
                r.hasReload() ? Optional.of(r.getReload()) : Optional.empty(),
                r.hasPatch() ? Optional.of(r.getPatch()) : Optional.empty()));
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

    static Plan.PlannedStep decode(PlannedStepRecord s) {
        return new Plan.PlannedStep(
                phase(s.getPhase()),
                On.valueOf(s.getOn().toUpperCase(Locale.ROOT)),
                Duration.ofMillis(s.getWithinMs()),
                s.getActs(),
                s.hasEstimateMs() ? Optional.of(Duration.ofMillis(s.getEstimateMs())) : Optional.empty(),
                s.getBack(),
                s.getUndo());
    }

    public static Phase phase(String label) {
        return Phase.of(label).orElseThrow(() -> unknown("phase", label));
    }

    public static IllegalArgumentException unknown(String what, String value) {
        return new IllegalArgumentException("unknown " + what + " '" + value + "'");
    }
}
