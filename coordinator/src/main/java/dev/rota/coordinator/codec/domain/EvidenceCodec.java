package dev.rota.coordinator.codec.domain;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.SqlStep;
import dev.rota.coordinator.domain.review.PlannedReview;
import dev.rota.coordinator.notes.Citation;
import dev.rota.wire.journal.v1.CitationRecord;
import dev.rota.wire.journal.v1.EvidenceRecord;
import dev.rota.wire.journal.v1.ManualStepRecord;
import dev.rota.wire.journal.v1.PlannedReviewRecord;
import dev.rota.wire.journal.v1.ReasonRecord;
import dev.rota.wire.journal.v1.SqlStepRecord;
import dev.rota.wire.journal.v1.UndoRecord;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes and decodes a plan's evidence from release notes. */
public final class EvidenceCodec {
    private EvidenceCodec() {}

    static EvidenceRecord encode(Evidence e) {
        EvidenceRecord.Builder b = EvidenceRecord.newBuilder()
                .putAllAssumed(e.assumed())
                .setOverride(e.override())
                .setAgain(e.again())
                .putAllDetected(e.detected())
                .addAllWarnings(e.warnings());
        e.review().forEach(list -> b.addReview(encode(list)));
        e.sql().forEach(step -> b.addSql(encode(step)));
        e.findings().forEach(f -> b.addFindings(encode(f)));
        e.manual().forEach(step -> b.addManual(encode(step)));
        return b.build();
    }

    static Evidence decode(EvidenceRecord r) {
        return new Evidence(
                r.getFindingsList().stream().map(EvidenceCodec::decode).toList(),
                r.getManualList().stream().map(EvidenceCodec::decode).toList(),
                ObservationCodec.sorted(r.getAssumedMap()),
                r.getOverride(),
                r.getAgain(),
                ObservationCodec.sorted(r.getDetectedMap()),
                r.getWarningsList(),
                r.getSqlList().stream().map(EvidenceCodec::decode).toList(),
                r.getReviewList().stream().map(EvidenceCodec::decode).toList());
    }

    private static PlannedReviewRecord encode(PlannedReview list) {
        return PlannedReviewRecord.newBuilder()
                .setFrom(list.from().text())
                .setTo(list.to().text())
                .setDigest(list.digest())
                .addAllPassages(
                        list.passages().stream().map(EvidenceCodec::encode).toList())
                .setCount(list.count())
                .setAlarm(list.alarm().name())
                .setEffect(list.effect().name())
                .build();
    }

    private static PlannedReview decode(PlannedReviewRecord r) {
        return new PlannedReview(
                Version.parse(r.getFrom()),
                Version.parse(r.getTo()),
                r.getDigest(),
                r.getPassagesList().stream().map(EvidenceCodec::decode).toList(),
                r.getCount(),
                PlannedReview.Alarm.valueOf(r.getAlarm()),
                PlannedReview.Effect.valueOf(r.getEffect()));
    }

    private static SqlStepRecord encode(SqlStep step) {
        SqlStepRecord.Builder b =
                SqlStepRecord.newBuilder().setBatch(step.batch()).addAllStatements(step.statements());
        step.cited().forEach(c -> b.addCited(encode(c)));
        return b.build();
    }

    private static SqlStep decode(SqlStepRecord r) {
        return new SqlStep(
                r.getBatch(),
                r.getStatementsList(),
                r.getCitedList().stream().map(EvidenceCodec::decode).toList());
    }

    public static ManualStepRecord encode(ManualStep step) {
        ManualStepRecord.Builder b = ManualStepRecord.newBuilder()
                .setId(step.id())
                .setBeforeBatch(step.beforeBatch())
                .setTitle(step.title())
                .addAllLines(step.lines())
                .putAllOnly(step.only());
        step.cited().ifPresent(c -> b.setCited(encode(c)));
        step.sql()
                .ifPresent(sql -> b.getSqlBuilder()
                        .setRunnable(sql.runnable())
                        .setDatabase(sql.database())
                        .setSchema(sql.schema()));
        return b.build();
    }

    public static ManualStep decode(ManualStepRecord m) {
        var sql = m.getSql();
        return new ManualStep(
                m.getId(),
                m.getBeforeBatch(),
                m.getTitle(),
                m.getLinesList(),
                m.hasCited() ? Optional.of(decode(m.getCited())) : Optional.empty(),
                new TreeMap<>(m.getOnlyMap()),
                m.hasSql()
                        ? Optional.of(new ManualStep.Sql(sql.getRunnable(), sql.getDatabase(), sql.getSchema()))
                        : ManualSqlMigration.of(m));
    }

    static ReasonRecord encode(Reason reason) {
        ReasonRecord.Builder b = ReasonRecord.newBuilder()
                .setCode(reason.code().name())
                .setSentence(reason.sentence())
                .setDecided(reason.decided());
        reason.cited().ifPresent(c -> b.setCited(encode(c)));
        return b.build();
    }

    static Reason decode(ReasonRecord r) {
        return new Reason(
                Reason.Code.valueOf(r.getCode()),
                r.getSentence(),
                r.getDecided(),
                r.hasCited() ? Optional.of(decode(r.getCited())) : Optional.empty());
    }

    static UndoRecord encode(RollbackNote u) {
        UndoRecord.Builder b = UndoRecord.newBuilder().setPossible(u.possible()).setSentence(u.sentence());
        u.cited().ifPresent(c -> b.setCited(encode(c)));
        return b.build();
    }

    static RollbackNote decode(UndoRecord r) {
        return new RollbackNote(
                r.getPossible(), r.getSentence(), r.hasCited() ? Optional.of(decode(r.getCited())) : Optional.empty());
    }

    private static CitationRecord encode(Citation c) {
        return CitationRecord.newBuilder()
                .setKind(c.kind())
                .setFile(c.file())
                .setFirstLine(c.firstLine())
                .setLastLine(c.lastLine())
                .setQuote(c.quote())
                .build();
    }

    private static Citation decode(CitationRecord c) {
        return new Citation(c.getKind(), c.getFile(), c.getFirstLine(), c.getLastLine(), c.getQuote());
    }
}
