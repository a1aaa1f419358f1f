package dev.rota.coordinator.codec.domain;

import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.wire.journal.v1.BackupRecord;
import dev.rota.wire.journal.v1.HopRecord;
import dev.rota.wire.journal.v1.TakenBackRecord;
import dev.rota.wire.journal.v1.WayBackRecord;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes the hops of a plan. */
final class HopCodec {
    private HopCodec() {}

    static HopRecord encode(PlannedHop hop) {
        HopRecord.Builder b = HopRecord.newBuilder()
                .setFrom(hop.from().text())
                .setTo(hop.to().text())
                .setFirstBatch(hop.firstBatch())
                .setMode(hop.mode().label())
                .setStrategy(hop.strategy().label())
                .addAllMigrations(hop.migrations())
                .setDowngrade(hop.downgrade())
                .setArtifact(PlanCodec.encode(hop.artifact()));
        hop.reasons().forEach(r -> b.addReasons(EvidenceCodec.encode(r)));
        hop.undo().forEach(u -> b.addUndo(EvidenceCodec.encode(u)));
        if (!hop.rollbackPath().equals(RollbackPath.NONE)) {
            b.setWayBack(encode(hop.rollbackPath()));
        }
        hop.rollbackOf().ifPresent(t -> b.setTakesBack(encode(t)));
        return b.build();
    }

    static PlannedHop decode(HopRecord r) {
        return new PlannedHop(
                Version.parse(r.getFrom()),
                Version.parse(r.getTo()),
                r.getFirstBatch(),
                mode(r.getMode()),
                strategy(r.getStrategy()),
                r.getReasonsList().stream().map(EvidenceCodec::decode).toList(),
                r.getMigrationsList(),
                r.getDowngrade(),
                PlanCodec.decode(r.getArtifact()),
                r.getUndoList().stream().map(EvidenceCodec::decode).toList(),
                decode(r.getWayBack()),
                r.hasTakesBack() ? Optional.of(decode(r.getTakesBack())) : Optional.empty());
    }

    static TakenBackRecord encode(RollbackSource t) {
        TakenBackRecord.Builder b = TakenBackRecord.newBuilder()
                .setRollout(t.rollout())
                .setHop(t.hopId())
                .addAllDetached(t.detached());
        t.restored()
                .forEach((node, backup) -> b.putRestored(
                        node,
                        BackupRecord.newBuilder()
                                .setSha256(backup.sha256())
                                .setAtUs(TimeCodec.micros(backup.at()))
                                .setSizeBytes(backup.sizeBytes())
                                .build()));
        return b.build();
    }

    static RollbackSource decode(TakenBackRecord r) {
        SortedMap<String, RollbackSource.Backup> restored = new TreeMap<>();
        r.getRestoredMap()
                .forEach((node, b) -> restored.put(
                        node,
                        new RollbackSource.Backup(b.getSha256(), TimeCodec.instant(b.getAtUs()), b.getSizeBytes())));
        return new RollbackSource(r.getRollout(), r.getHop(), restored, r.getDetachedList());
    }

    static WayBackRecord encode(RollbackPath w) {
        WayBackRecord.Builder b = WayBackRecord.newBuilder()
                .setReadsNewerData(w.readsNewerData())
                .setWhileMixed(w.whileMixed())
                .setNeedsBackup(w.needsBackup())
                .setEndsAtDrain(w.endsAtDrain())
                .setObstacle(w.obstacle());
        w.steps().forEach(step -> b.addSteps(PlanCodec.encode(step)));
        w.artifact().ifPresent(a -> b.setArtifact(PlanCodec.encode(a)));
        return b.build();
    }

    static RollbackPath decode(WayBackRecord r) {
        return new RollbackPath(
                r.getStepsList().stream().map(PlanCodec::decode).toList(),
                r.hasArtifact() ? Optional.of(PlanCodec.decode(r.getArtifact())) : Optional.empty(),
                r.getReadsNewerData(),
                r.getWhileMixed(),
                r.getObstacle(),
                r.getNeedsBackup(),
                r.getEndsAtDrain());
    }

    static Mode mode(String label) {
        return Mode.of(label).orElseThrow(() -> PlanCodec.unknown("mode", label));
    }

    static FullStop strategy(String label) {
        return Arrays.stream(FullStop.values())
                .filter(f -> f.label().equals(label))
                .findFirst()
                .orElseThrow(() -> PlanCodec.unknown("strategy", label));
    }
}
