package dev.rota.coordinator.codec;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Answer;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.HopResult;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.SchemaChange;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.wire.journal.rehearsal.v1.HopResultRecord;
import dev.rota.wire.journal.rehearsal.v1.RehearsalChangeRecord;
import dev.rota.wire.journal.rehearsal.v1.RehearsalRecord;
import dev.rota.wire.journal.rehearsal.v1.RehearsalReportRecord;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes and applies changes of the rehearsals. */
final class RehearsalCodec {
    private RehearsalCodec() {}

    static RehearsalChangeRecord diff(Rehearsals before, Rehearsals after) {
        RehearsalChangeRecord.Builder b = RehearsalChangeRecord.newBuilder();
        Deltas.diff(before.all(), after.all(), b::addRemoved).values().forEach(r -> b.addRehearsals(encode(r)));
        return b.build();
    }

    static Rehearsals apply(Rehearsals before, RehearsalChangeRecord change) {
        Map<String, Rehearsal> put = new TreeMap<>();
        change.getRehearsalsList().forEach(r -> put.put(r.getId(), decode(r)));
        return new Rehearsals(Deltas.apply(before.all(), put, change.getRemovedList()));
    }

    private static RehearsalRecord encode(Rehearsal r) {
        RehearsalRecord.Builder b = RehearsalRecord.newBuilder()
                .setId(r.id())
                .setSequence(r.sequence())
                .setCluster(r.cluster())
                .setProduct(r.product())
                .setRecipeDigest(r.recipeDigest())
                .setPlanId(r.planId())
                .addAllNotTried(r.notTried())
                .setNode(r.node())
                .setBy(r.by())
                .setStartedAtUs(TimeCodec.micros(r.startedAt()))
                .setDeadlineUs(TimeCodec.micros(r.deadline()));
        for (Rehearsal.Hop hop : r.hops()) {
            b.addHopsBuilder()
                    .setFrom(hop.from().text())
                    .setTo(hop.to().text())
                    .setArtifactSha256(hop.artifactSha256())
                    .setSqlDigest(hop.sqlDigest())
                    .setStatements(hop.statements());
        }
        r.report().ifPresent(report -> b.setReport(encode(report)));
        r.override()
                .ifPresent(o -> b.getOverrideBuilder()
                        .setBy(o.by())
                        .setReason(o.reason())
                        .setAtUs(TimeCodec.micros(o.at())));
        return b.build();
    }

    private static RehearsalReportRecord encode(RehearsalReport r) {
        return RehearsalReportRecord.newBuilder()
                .setOutcome(r.outcome().name())
                .setCode(r.code())
                .setMessage(r.message())
                .setFailedStage(r.failedStage())
                .setOutputTail(r.outputTail())
                .setRestored(r.restored())
                .setBackupMs(r.backup().toMillis())
                .setRestoreMs(r.restore().toMillis())
                .addAllHops(r.hops().stream().map(RehearsalCodec::encode).toList())
                .addAllLeftOut(r.leftOut())
                .setAtUs(TimeCodec.micros(r.at()))
                .build();
    }

    private static HopResultRecord encode(HopResult r) {
        HopResultRecord.Builder b = HopResultRecord.newBuilder()
                .setMigrated(r.migrated())
                .setStarted(r.started())
                .setVerified(r.verified())
                .setMigrateMs(r.migration().toMillis())
                .setStartMs(r.start().toMillis())
                .setSchemaCompared(r.schemaCompared())
                .setChangesOmitted(r.changesOmitted());
        if (!r.together().equals(Answer.NONE) || !r.rollback().equals(Answer.NONE)) {
            b.getTogetherBuilder()
                    .setVerdict(r.together().label())
                    .setCause(r.together().cause());
            b.getRollbackBuilder()
                    .setVerdict(r.rollback().label())
                    .setCause(r.rollback().cause());
        }
        if (!r.intact().equals(Answer.NONE)) {
            b.getIntactBuilder()
                    .setVerdict(r.intact().label())
                    .setCause(r.intact().cause());
        }
        for (SchemaChange c : r.changes()) {
            b.addChangesBuilder()
                    .setStore(c.store())
                    .setObject(c.object())
                    .setChange(c.change())
                    .setBreaksOldNodes(c.breaksOldNodes());
        }
        return b.build();
    }

    private static Rehearsal decode(RehearsalRecord r) {
        return new Rehearsal(
                r.getId(),
                r.getSequence(),
                r.getCluster(),
                r.getProduct(),
                r.getRecipeDigest(),
                r.getPlanId(),
                r.getHopsList().stream()
                        .map(h -> new Rehearsal.Hop(
                                Version.parse(h.getFrom()),
                                Version.parse(h.getTo()),
                                h.getArtifactSha256(),
                                h.getSqlDigest(),
                                h.getStatements()))
                        .toList(),
                r.getNotTriedList(),
                r.getNode(),
                r.getBy(),
                TimeCodec.instant(r.getStartedAtUs()),
                TimeCodec.instant(r.getDeadlineUs()),
                r.hasReport() ? Optional.of(decode(r.getReport())) : Optional.empty(),
                r.hasOverride()
                        ? Optional.of(new Rehearsal.AdminOverride(
                                r.getOverride().getBy(),
                                r.getOverride().getReason(),
                                TimeCodec.instant(r.getOverride().getAtUs())))
                        : Optional.empty());
    }

    private static RehearsalReport decode(RehearsalReportRecord r) {
        return new RehearsalReport(
                RehearsalReport.Outcome.valueOf(r.getOutcome()),
                r.getCode(),
                r.getMessage(),
                r.getFailedStage(),
                r.getOutputTail(),
                r.getRestored(),
                Duration.ofMillis(r.getBackupMs()),
                Duration.ofMillis(r.getRestoreMs()),
                r.getHopsList().stream().map(RehearsalCodec::decode).toList(),
                r.getLeftOutList(),
                TimeCodec.instant(r.getAtUs()));
    }

    private static HopResult decode(HopResultRecord r) {
        return new HopResult(
                r.getMigrated(),
                r.getStarted(),
                r.getVerified(),
                Duration.ofMillis(r.getMigrateMs()),
                Duration.ofMillis(r.getStartMs()),
                r.getSchemaCompared(),
                r.getChangesList().stream()
                        .map(c -> new SchemaChange(c.getStore(), c.getObject(), c.getChange(), c.getBreaksOldNodes()))
                        .toList(),
                r.getChangesOmitted(),
                Answer.of(r.getTogether().getVerdict(), r.getTogether().getCause()),
                Answer.of(r.getRollback().getVerdict(), r.getRollback().getCause()),
                Answer.of(r.getIntact().getVerdict(), r.getIntact().getCause()));
    }
}
