package dev.rota.coordinator.web.view;

import dev.rota.contract.text.Digest;
import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyStep;
import dev.rota.wire.operator.v1.Rollout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The answers to a rollout that have a button. The coordinator's explanation decides which of them are offered, by their labels. */
public enum RolloutAction implements Labelled {
    PAUSE("Pause", Action.Kind.DIRECT),
    RESUME("Resume", Action.Kind.DIRECT),
    RETRY("Retry", Action.Kind.DIRECT),
    CONFIRM("Confirm manual steps", Action.Kind.CONFIRMED),
    SKIP("Skip", Action.Kind.CONFIRMED),
    ROLLBACK("Roll back", Action.Kind.CONFIRMED),
    ROLLBACK_ALL("Roll back all nodes", Action.Kind.CONFIRMED),
    ABORT("Abort", Action.Kind.CONFIRMED),
    FORCE_ABORT("Force abort", Action.Kind.CONFIRMED),
    ACCEPT_MIGRATION("Accept migration", Action.Kind.CONFIRMED),
    ADOPT_RECIPE("Adopt recipe", Action.Kind.CONFIRMED),
    WAIVE_EVIDENCE("Allow the rollback", Action.Kind.CONFIRMED),
    DISMISS_EVIDENCE("Dismiss evidence", Action.Kind.CONFIRMED),
    FINALIZE("Finalize", Action.Kind.CONFIRMED);

    private final String title;
    private final Action.Kind kind;

    RolloutAction(String title, Action.Kind kind) {
        this.title = title;
        this.kind = kind;
    }

    public String href(Rollout rollout) {
        return Links.rollout(rollout.getId()) + "/" + label();
    }

    public boolean needsReason() {
        return this == FORCE_ABORT
                || this == ACCEPT_MIGRATION
                || this == WAIVE_EVIDENCE
                || this == DISMISS_EVIDENCE
                || this == ADOPT_RECIPE;
    }

    private boolean needsAdmin(Rollout rollout) {
        return this == FORCE_ABORT
                || this == ADOPT_RECIPE
                || this == DISMISS_EVIDENCE
                || rollout.getOperation().equals("self-upgrade");
    }

    /** The legal answers to the rollout now. Those that need an admin have a button only for one. */
    public static List<Action> offered(Rollout rollout, Explanation why, boolean admin) {
        List<Answer> answers = new ArrayList<>(why.getAnswersList());
        if (rollout.getFinalization().equals("pending") && rollout.getState().equals("succeeded")) {
            answers.add(Answer.newBuilder()
                    .setName(FINALIZE.label())
                    .setEffect("run the finalize phase; the upgrade can then no longer be rolled back")
                    .setCommand("rota rollouts finalize " + rollout.getId())
                    .build());
        }
        if (rollout.hasHold()) {
            // The adviser's ranking arrives later and may change, which must not move a button under the pointer.
            answers.sort(Comparator.comparingInt(RolloutAction::place).thenComparing(Answer::getName));
        }
        // The rollout's own controls always have a button. The Recover page has the other secondary remedies.
        return answers.stream()
                .filter(answer -> !answer.getRemedy().getSecondary()
                        || answer.getRemedy().getStepsList().stream().allMatch(RolloutAction::controlsRollout))
                .map(answer -> of(rollout, answer, admin))
                .toList();
    }

    private static Action of(Rollout rollout, Answer answer, boolean admin) {
        if (answer.getName().equals("lift") || answer.getName().equals("release")) {
            return new Action(
                    "Open calendar", answer.getEffect(), answer.getCommand(), "/calendar", Action.Kind.LINK, "");
        }
        return named(answer)
                .filter(a -> !answer.hasRemedy() || isOneRequest(answer.getRemedy()))
                .filter(a -> admin || !a.needsAdmin(rollout))
                .map(a -> new Action(
                        a.title, answer.getEffect(), answer.getCommand(), a.href(rollout), a.kind, holdId(rollout)))
                .orElseGet(() ->
                        answer.hasRemedy() && (admin || !answer.getRemedy().getNeedsAdmin())
                                ? RemedyActions.offer(rollout.getCluster(), answer.getRemedy())
                                : Action.commandOnly(answer));
    }

    private static Optional<RolloutAction> named(Answer answer) {
        return Labelled.find(values(), answer.getName());
    }

    private static int place(Answer answer) {
        return named(answer).map(RolloutAction::ordinal).orElse(values().length);
    }

    private static boolean controlsRollout(RemedyStep step) {
        return step.hasControl() || step.hasAdoptRecipe();
    }

    /** Whether a single request to the rollout does all that the remedy promises. */
    private static boolean isOneRequest(Remedy remedy) {
        boolean rollsBackInPart = remedy.getPartial() && remedy.getKind().equals("rollback");
        if (remedy.getStepsCount() != 1 || rollsBackInPart) {
            return false;
        }
        return controlsRollout(remedy.getSteps(0)) || remedy.getSteps(0).hasFinalize();
    }

    /** Differs from one hold to the next; empty without a hold. */
    public static String holdId(Rollout rollout) {
        Hold hold = rollout.getHold();
        return rollout.hasHold()
                ? Formats.shortId(
                        Digest.sha256(TimeCodec.instant(hold.getSince()) + hold.getCode() + hold.getSentence()))
                : "";
    }
}
