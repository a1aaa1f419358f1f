package dev.rota.coordinator.service.recovery;

import dev.rota.coordinator.runtime.advice.Advice;
import dev.rota.coordinator.runtime.advice.model.Downtime;
import dev.rota.coordinator.runtime.advice.model.Obstacle;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.Rollbacks;
import dev.rota.coordinator.runtime.request.CommandLines;
import dev.rota.wire.operator.v1.Recovery;
import java.util.Locale;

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
                .setService(label(advice.impact().service()))
                .setImpact(advice.impact().sentence())
                .addAllFailingNodes(advice.impact().failingNodes())
                .setRolledBack(rollbacks.complete());
        rollbacks
                .upgrade()
                .ifPresent(upgrade -> b.setUpgrade(upgrade.rollout().id())
                        .setPreviousRelease(upgrade.previous().text()));
        advice.remedies()
                .forEach(remedy -> b.addRemedies(
                        remedy(advice, remedy).setSecondary(!advice.shortlist().contains(remedy.name()))));
        advice.laterChange().ifPresent(change -> {
            b.setLaterChange(change.rollout());
            change.undo().ifPresent(undo -> b.setUndo(remedy(advice, undo)));
        });
        rollbacks.ways().forEach(remedy -> b.addRollbacks(remedy(advice, remedy)));
        for (Obstacle obstacle : rollbacks.obstacles()) {
            b.addObstaclesBuilder().setCode(obstacle.code()).setSentence(obstacle.sentence());
        }
        return b.build();
    }

    private static dev.rota.wire.operator.v1.Remedy.Builder remedy(Advice advice, Remedy remedy) {
        var b = dev.rota.wire.operator.v1.Remedy.newBuilder()
                .setName(remedy.name())
                .setTitle(remedy.title())
                .setKind(label(remedy.direction()))
                .setEffect(remedy.effect())
                .setKeeps(remedy.data().keeps())
                .setLoses(remedy.data().loses())
                .setDowntime(remedy.downtime() == Downtime.UNKNOWN ? "" : label(remedy.downtime()))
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
        // After a later change, 'rota rollback' would ask which of the two is meant.
        boolean bestRollback = advice.laterChange().isEmpty()
                && advice.rollbacks().ways().stream()
                        .limit(1)
                        .anyMatch(way -> way.name().equals(remedy.name()));
        return b.setCommand(CommandLines.remedy(advice.cluster(), b.build(), bestRollback));
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
