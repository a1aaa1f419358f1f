package dev.rota.coordinator.codec.rollout;

import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.Skip;
import dev.rota.wire.journal.v1.SkipRecord;
import dev.rota.wire.journal.v1.TurnbackRecord;

/** Encodes and decodes node rollbacks and skipped steps. */
final class NodeRollbackCodec {
    private NodeRollbackCodec() {}

    static TurnbackRecord encode(String node, NodeRollback t) {
        TurnbackRecord.Builder b = TurnbackRecord.newBuilder()
                .setNode(node)
                .setBy(t.by())
                .setAtUs(TimeCodec.micros(t.at()))
                .setWhy(t.why())
                .setAll(t.all());
        t.steps().forEach(step -> b.addSteps(PlanCodec.encode(step)));
        return b.build();
    }

    static NodeRollback decode(TurnbackRecord r) {
        return new NodeRollback(
                r.getBy(),
                TimeCodec.instant(r.getAtUs()),
                r.getWhy(),
                r.getAll(),
                r.getStepsList().stream().map(PlanCodec::decode).toList());
    }

    static SkipRecord encode(Skip s) {
        return SkipRecord.newBuilder()
                .setNode(s.node())
                .setPhase(s.phase().label())
                .setTurn(s.turn())
                .setBy(s.by())
                .setAtUs(TimeCodec.micros(s.at()))
                .build();
    }

    static Skip decode(SkipRecord r) {
        return new Skip(
                r.getNode(), PlanCodec.phase(r.getPhase()), r.getTurn(), r.getBy(), TimeCodec.instant(r.getAtUs()));
    }
}
