package dev.rota.coordinator.service.recovery;

import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.runtime.advice.Advice;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Downtime;
import dev.rota.coordinator.runtime.advice.model.Obstacle;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.Rollbacks;
import dev.rota.coordinator.runtime.request.CommandLines;
import dev.rota.wire.operator.v1.Recovery;
import java.util.Optional;

/** Converts advice to the messages of the operator API. */
public final class RecoveryViews {
    private RecoveryViews() {}

    public static Recovery of(Advice advice) {
        Rollbacks rollbacks = advice.rollbacks();
        Recovery.Builder b = Recovery.newBuilder()
                .setCluster(advice.cluster())
                .setActiveRollout(advice.activeRollout().orElse(""))
                .addAllProblems(advice.problems())
                .addAllWarnings(advice.warnings())
                .setService(advice.impact().service().label())
                .setImpact(advice.impact().sentence())
                .addAllFailingNodes(advice.impact().failingNodes())
                .setRolledBack(rollbacks.complete());
        rollbacks
                .upgrade()
                .ifPresent(upgrade -> b.setUpgrade(upgrade.rollout().id())
                        .setLastChange(RolloutDescriptions.change(upgrade.rollout()))
                        .setPreviousRelease(upgrade.previous().text()));
        advice.remedies()
                .forEach(remedy -> b.addRemedies(
                        remedy(advice, remedy).setSecondary(!advice.shortlist().contains(remedy.name()))));
        advice.laterChange().ifPresent(undo -> {
            b.setLaterChange(undo.change().id())
                    .setLastChange(RolloutDescriptions.change(undo.change()))
                    .setUndone(undo.isDone());
            undo.way()
                    .ifPresent(way -> b.setUndo(remedy(advice, way)
                            .setCommand(undo.change()
                                    .plan()
                                    .undoCommand(undo.change().id()))));
            undo.obstacle()
                    .ifPresent(
                            no -> b.getUndoObstacleBuilder().setCode(no.code()).setSentence(no.sentence()));
        });
        rollbacks.ways().forEach(remedy -> b.addRollbacks(remedy(advice, remedy)));
        for (Obstacle obstacle : rollbacks.obstacles()) {
            b.addObstaclesBuilder().setCode(obstacle.code()).setSentence(obstacle.sentence());
        }
        return b.addAllFindings(ProblemViews.of(advice.assessment(), b.getRemediesList()))
                .build();
    }

    private static dev.rota.wire.operator.v1.Remedy.Builder remedy(Advice advice, Remedy remedy) {
        var b = dev.rota.wire.operator.v1.Remedy.newBuilder()
                .setName(remedy.name())
                .setTitle(remedy.title())
                .setKind(remedy.direction().label())
                .setEffect(remedy.effect())
                .setKeeps(remedy.data().keeps())
                .setLoses(remedy.data().loses())
                .setDowntime(
                        remedy.downtime() == Downtime.UNKNOWN
                                ? ""
                                : remedy.downtime().label())
                .setDoubt(remedy.doubt())
                .addAllSteps(remedy.steps())
                .setPartial(remedy.partial())
                .setNeedsAdmin(remedy.needsAdmin())
                .setNeedsReason(remedy.needsReason())
                .addAllWarnings(remedy.warnings());
        remedy.precondition()
                .ifPresent(first -> b.getPreconditionBuilder()
                        .setCode(first.code())
                        .setSentence(first.task())
                        .setBlocks(first.blocks()));
        Optional<String> undoesChange = remedy.plan()
                .filter(plan -> plan.operation().keepsReleaseAndData())
                .flatMap(plan -> plan.rollbackOf().map(plan::undoCommand));
        boolean bestRollback = advice.rollbacks().ways().stream()
                .limit(1)
                .filter(way -> way.direction() != Direction.REPAIR)
                .anyMatch(way -> way.name().equals(remedy.name()));
        // After a later change, 'rota rollback' alone would undo that one.
        Optional<String> upgrade = advice.laterChange()
                .flatMap(any -> advice.rollbacks().upgrade())
                .map(last -> last.rollout().id());
        return b.setCommand(
                undoesChange.orElseGet(() -> CommandLines.remedy(advice.cluster(), b.build(), bestRollback, upgrade)));
    }
}
