package dev.rota.cli.view.rollout;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.plan.Abbreviations;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import java.util.List;
import java.util.Set;

/** Renders what is still to do after a rollout has succeeded: the remaining nodes, or the finalize phase. */
public final class OutcomeView {
    private OutcomeView() {}

    /** Whether the rollout left its finalize phase to {@code rota rollouts finalize}. */
    public static boolean finalizePending(Rollout rollout) {
        return rollout.getFinalization().equals("pending");
    }

    /** The warning that precedes the confirmation of a finalization. */
    public static String pointOfNoReturn(Rollout upgrade, Page page) {
        return new Text(page)
                .paragraph(
                        0,
                        "Rollout " + IdFormat.shown(upgrade.getId()) + " upgraded " + upgrade.getCluster() + " from "
                                + upgrade.getFrom() + " to " + upgrade.getTo()
                                + ". Finalizing it is the point of no return: it cannot be rolled back afterwards.")
                .toString();
    }

    /** Adds one unwrapped line that ends with the next command; nothing if the rollout is complete or has not succeeded. */
    static void add(Rollout rollout, Text text) {
        boolean partial = rollout.getRemainingCount() > 0;
        if (!rollout.getState().equals("succeeded") || (!partial && !finalizePending(rollout))) {
            return;
        }
        String outcome = partial
                ? "Succeeded without " + Abbreviations.names(rollout.getRemainingList(), false)
                        + (finalizePending(rollout) ? "; not finalized." : ".")
                : "Succeeded, but not finalized.";
        String next = partial ? completion(rollout) : "rota rollouts finalize " + IdFormat.shown(rollout.getId());
        text.line("")
                .line(text.page().paint(Tone.WARN, TextWidth.printable(outcome)) + " Next: "
                        + text.page().paint(Tone.STRONG, TextWidth.printable(next)));
    }

    private static String completion(Rollout rollout) {
        String cluster = rollout.getCluster();
        if (!rollout.getRollbackOf().isEmpty()) {
            return "rota nodes " + cluster;
        }
        return switch (rollout.getOperation()) {
            case "upgrade" -> "rota upgrade " + cluster + " --to " + rollout.getTo();
            case "self-upgrade" -> "rota self-upgrade --to " + rollout.getTo();
            case "reload" -> "rota reload " + cluster + " --from " + IdFormat.shown(rollout.getId());
            case "restart", "patch" -> "rota " + rollout.getOperation() + " " + cluster + " " + selection(rollout);
            default -> "rota nodes " + cluster;
        };
    }

    /** The shorter of the two ways to select the remaining nodes. */
    private static String selection(Rollout rollout) {
        Set<String> remaining = Set.copyOf(rollout.getRemainingList());
        List<String> done = rollout.getNodesList().stream()
                .map(NodeProgress::getNode)
                .filter(node -> !remaining.contains(node))
                .toList();
        return done.isEmpty() || remaining.size() <= done.size()
                ? "--nodes " + String.join(",", rollout.getRemainingList())
                : "--exclude " + String.join(",", done);
    }
}
