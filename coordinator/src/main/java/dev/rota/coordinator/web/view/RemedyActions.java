package dev.rota.coordinator.web.view;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.service.recovery.RemedyText;
import dev.rota.summary.RemedyResults;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyResult;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The buttons for the adviser's remedies. */
public final class RemedyActions {
    private RemedyActions() {}

    /** The remedies, then the other ways to undo the last changes. Those are secondary, unless nothing is wrong and so nothing else is offered. */
    public static List<Remedy> all(Recovery advice) {
        Map<String, Remedy> byName = new LinkedHashMap<>();
        advice.getRemediesList().forEach(remedy -> byName.put(remedy.getName(), remedy));
        boolean troubled = advice.getRemediesCount() > 0;
        if (advice.hasUndo()) {
            byName.putIfAbsent(
                    advice.getUndo().getName(),
                    advice.getUndo().toBuilder().setSecondary(troubled).build());
        }
        boolean downgradeWouldSurprise = troubled || !advice.getLaterChange().isEmpty();
        advice.getRollbacksList()
                .forEach(rollback -> byName.putIfAbsent(
                        rollback.getName(),
                        rollback.toBuilder()
                                .setSecondary(downgradeWouldSurprise)
                                .build()));
        return List.copyOf(byName.values());
    }

    /** The buttons that are shown by default, or those that are folded away. */
    public static List<Action> offers(Recovery advice, boolean secondary) {
        return all(advice).stream()
                .filter(remedy -> remedy.getSecondary() == secondary)
                .map(remedy -> offer(advice.getCluster(), remedy))
                .toList();
    }

    /** Opens the confirmation. Manual work has no button. */
    public static Action offer(String cluster, Remedy remedy) {
        return new Action(
                remedy.getTitle() + "…",
                RemedyText.effect(remedy),
                remedy.getCommand(),
                remedy.getStepsCount() == 0 ? "" : Links.recovery(cluster, remedy.getName()),
                Action.Kind.LINK,
                "");
    }

    /** Sends the remedy, as long as its steps and its cost stay the same. */
    public static Action confirmation(String cluster, Remedy remedy) {
        String terms = RemedyText.effect(remedy)
                + remedy.getStepsList().stream().map(RemedyStep::getCommand).toList();
        return new Action(
                remedy.getTitle(),
                remedy.getEffect(),
                remedy.getCommand(),
                Links.recovery(cluster, remedy.getName()),
                Action.Kind.CONFIRMED,
                Formats.shortId(Digest.sha256(terms)));
    }

    /** The page that shows a step's result; empty if it has none. */
    public static Optional<String> page(RemedyResult result) {
        if (result.hasStored()) {
            return Optional.of(Links.plan(result.getStored().getId()));
        }
        return Optional.of(RemedyResults.rollout(result).getId())
                .filter(id -> !id.isEmpty())
                .map(Links::rollout);
    }
}
