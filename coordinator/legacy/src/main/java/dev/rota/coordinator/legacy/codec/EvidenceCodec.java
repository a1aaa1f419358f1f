package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.plan.Evidence;
import dev.rota.coordinator.legacy.plan.ManualStep;
import dev.rota.wire.journal.v1.EvidenceRecord;
import dev.rota.wire.journal.v1.ManualStepRecord;

/** Decodes what the engine needs of a plan's evidence. */
final class EvidenceCodec {
    private EvidenceCodec() {}

    static Evidence decode(EvidenceRecord r) {
        return new Evidence(
                r.getManualList().stream().map(EvidenceCodec::decode).toList(), r.getSqlList());
    }

    static ManualStepRecord encode(ManualStep step) {
        return ManualStepRecord.newBuilder()
                .setId(step.id())
                .setBeforeBatch(step.beforeBatch())
                .setTitle(step.title())
                .addAllLines(step.lines())
                .build();
    }

    static ManualStep decode(ManualStepRecord m) {
        return new ManualStep(m.getId(), m.getBeforeBatch(), m.getTitle(), m.getLinesList());
    }
}
