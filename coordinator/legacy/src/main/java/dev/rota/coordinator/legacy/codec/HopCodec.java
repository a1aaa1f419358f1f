package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.plan.PlannedHop;
import dev.rota.coordinator.legacy.plan.TakenBack;
import dev.rota.coordinator.legacy.plan.WayBack;
import dev.rota.wire.journal.v1.HopRecord;
import dev.rota.wire.journal.v1.ReasonRecord;
import dev.rota.wire.journal.v1.TakenBackRecord;
import dev.rota.wire.journal.v1.WayBackRecord;
import java.util.Optional;

public final class HopCodec {
    private HopCodec() {}

    static PlannedHop decode(HopRecord r) {
        return new PlannedHop(
                Version.parse(r.getFrom()),
                Version.parse(r.getTo()),
                r.getFirstBatch(),
                mode(r.getMode()),
                r.getReasonsList().stream().map(ReasonRecord::getCode).toList(),
                r.getDowngrade(),
                r.getArtifact(),
                decode(r.getWayBack()),
                r.hasTakesBack() ? Optional.of(decode(r.getTakesBack())) : Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static TakenBack decode(TakenBackRecord r) {
        return new TakenBack(r.getRollout(), r.getDetachedList());
    }

    static WayBack decode(WayBackRecord r) {
        return new WayBack(
                r.getStepsList().stream().map(PlanCodec::decode).toList(), r.getReadsNewerData(), r.getObstacle());
    }

    public static Mode mode(String label) {
        return Mode.of(label).orElseThrow(() -> PlanCodec.unknown("mode", label));
    }
}
