package dev.rota.coordinator.service.view;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.rehearsal.HopTrial;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.plan.rehearsal.PlanEvidence;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.plan.rehearsal.RehearsedDurations;
import dev.rota.wire.operator.v1.PlanRehearsal;
import dev.rota.wire.operator.v1.RehearsalHopReport;

/** Builds the responses that describe rehearsals. */
public final class RehearsalViews {
    private RehearsalViews() {}

    /** Adds what rehearsals say about a plan; nothing if it has none. */
    public static void add(Rehearsals all, Plan plan, dev.rota.wire.operator.v1.Plan.Builder to) {
        RehearsalRules.deciding(all, plan).ifPresent(rehearsal -> {
            PlanRehearsal.Builder b = to.getRehearsalBuilder()
                    .setReport(of(rehearsal))
                    .addAllNotCovered(RehearsalRules.notCovered(all, rehearsal, plan));
            RehearsalRules.obstacle(all, plan)
                    .ifPresent(no -> b.setObstacle(no.sentence()).setObstacleCode(no.code()));
            to.addAllWarnings(RehearsalRules.unnamedHazards(all, plan));
            to.addAllWarnings(RehearsedDurations.warnings(all, plan));
        });
    }

    /** Adds the evidence for each promise that the view of an upgrade makes. */
    public static void addEvidence(
            PlanEvidence evidence, MissedHazards missed, dev.rota.wire.operator.v1.Plan.Builder to) {
        Plan plan = evidence.plan();
        for (int i = 0; i < to.getHopsCount() && plan.operation() instanceof Operation.Upgrade; i++) {
            PlannedHop hop = plan.hops().get(i);
            if (hop.mode() == Mode.SOFT) {
                to.getHopsBuilder(i)
                        .setSoftEvidence((missed.failures(plan, hop).anyMatch(f -> f.kind() == HopFailure.Kind.MIXED)
                                        ? PlanEvidence.Source.UNPROVEN
                                        : evidence.soft(hop))
                                .label())
                        .setRehearsable(evidence.rehearsable(hop));
            }
            int end = plan.first(hop, Phase.FINALIZE).orElse(plan.endOf(hop));
            if (to.getBatchesList().subList(hop.firstBatch(), end).stream()
                    .allMatch(b -> b.getReversibility().equals(Reversibility.REVERSIBLE.label()))) {
                to.getHopsBuilder(i)
                        .setRollbackEvidence(missed.rollbackEvidence(plan, hop).label());
            }
        }
    }

    /** A rehearsal without its progress. */
    public static dev.rota.wire.operator.v1.Rehearsal.Builder of(Rehearsal r) {
        var b = dev.rota.wire.operator.v1.Rehearsal.newBuilder()
                .setId(r.id())
                .setCluster(r.cluster())
                .setProduct(r.product())
                .setRecipeDigest(r.recipeDigest())
                .setPlanId(r.planId())
                .setNode(r.node())
                .setState(r.state())
                .setStartedBy(r.by())
                .setStartedAt(TimeCodec.timestamp(r.startedAt()))
                .setDeadline(TimeCodec.timestamp(r.deadline()));
        r.report()
                .ifPresent(report -> b.setEndedAt(TimeCodec.timestamp(report.at()))
                        .setCode(report.code())
                        .setMessage(report.message())
                        .setFailedStage(report.failedStage())
                        .setOutputTail(report.outputTail())
                        .setRestored(report.restored())
                        .setBackupMs(report.backup().toMillis())
                        .setRestoreMs(report.restore().toMillis())
                        .addAllLeftOut(report.leftOut()));
        r.override()
                .ifPresent(o -> b.getOverrideBuilder()
                        .setBy(o.by())
                        .setReason(o.reason())
                        .setAt(TimeCodec.timestamp(o.at())));
        for (int i = 0; i < r.hops().size(); i++) {
            b.addHops(hop(new HopTrial(r, i)));
        }
        return b.addAllLeftOut(r.notTried());
    }

    private static RehearsalHopReport hop(HopTrial trial) {
        RehearsalHopReport.Builder b = RehearsalHopReport.newBuilder()
                .setFrom(trial.hop().from().text())
                .setTo(trial.hop().to().text())
                .setArtifactSha256(trial.hop().artifactSha256())
                .setSqlStatements(trial.hop().statements());
        trial.result().ifPresent(result -> {
            b.setBegun(true)
                    .setMigrated(result.migrated())
                    .setStarted(result.started())
                    .setVerified(result.verified())
                    .setMigrateMs(result.migration().toMillis())
                    .setStartMs(result.start().toMillis())
                    .setSchemaCompared(result.schemaCompared())
                    .setSchemaChangesOmitted(result.changesOmitted());
            b.getTogetherBuilder()
                    .setVerdict(trial.together().label())
                    .setCause(trial.together().cause());
            b.getRollbackBuilder()
                    .setVerdict(trial.rollback().label())
                    .setCause(trial.rollback().cause());
            b.getIntactBuilder()
                    .setVerdict(trial.intact().label())
                    .setCause(trial.intact().cause());
            for (RehearsalReport.SchemaChange c : result.changes()) {
                b.addSchemaChangesBuilder()
                        .setStore(c.store())
                        .setObject(c.object())
                        .setChange(c.change())
                        .setBreaksOldNodes(c.breaksOldNodes());
            }
        });
        return b.build();
    }
}
