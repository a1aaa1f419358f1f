package dev.rota.coordinator.web.view;

import dev.rota.contract.Digest;
import dev.rota.coordinator.runtime.remedy.RemedyText;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.List;
import java.util.stream.Stream;

/** The buttons for the adviser's remedies. */
public final class RemedyActions {
    private RemedyActions() {}

    /** The remedies, then the other rollbacks. */
    public static List<Remedy> all(Recovery advice) {
        return Stream.concat(advice.getRemediesList().stream(), advice.getRollbacksList().stream())
                .distinct()
                .toList();
    }

    /** Opens the confirmation. Manual work has no button. */
    public static Action offer(String cluster, Remedy remedy) {
        return new Action(
                label(remedy) + "…",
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
                label(remedy),
                remedy.getEffect(),
                remedy.getCommand(),
                Links.recovery(cluster, remedy.getName()),
                Action.Kind.CONFIRMED,
                Formats.shortId(Digest.sha256(terms)));
    }

    private static String label(Remedy remedy) {
        return switch (remedy.getKind()) {
            case "rollback" -> "Roll back";
            case "continue" -> "Continue";
            default -> "Repair";
        };
    }
}
