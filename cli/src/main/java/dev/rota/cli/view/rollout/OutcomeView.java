package dev.rota.cli.view.rollout;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.Abbreviations;
import dev.rota.wire.operator.v1.Rollout;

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

    /** Adds the notices, and one unwrapped line that ends with any next command unless the rollout is complete or has not succeeded. */
    static void add(Rollout rollout, Text text) {
        if (rollout.getNoticesCount() > 0) {
            text.line("");
            rollout.getNoticesList()
                    .forEach(notice -> text.line(text.page().paint(Tone.WARN, TextWidth.printable("Note: " + notice))));
        }
        boolean partial = rollout.getRemainingCount() > 0;
        if (!rollout.getState().equals("succeeded") || (!partial && !finalizePending(rollout))) {
            return;
        }
        String outcome = partial
                ? "Succeeded without " + Abbreviations.names(rollout.getRemainingList(), false)
                        + (finalizePending(rollout) ? "; not finalized." : ".")
                : "Succeeded, but not finalized.";
        String next = partial ? rollout.getCompletion() : "rota rollouts finalize " + IdFormat.shown(rollout.getId());
        text.line("")
                .line(text.page().paint(Tone.WARN, TextWidth.printable(outcome))
                        + (next.isEmpty()
                                ? ""
                                : " Next: " + text.page().paint(Tone.STRONG, TextWidth.printable(next))));
    }
}
