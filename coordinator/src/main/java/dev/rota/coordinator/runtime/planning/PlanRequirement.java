package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.explain.WaitExplanation.Answer;
import java.util.List;
import java.util.Set;

/**
 * One condition that must hold before a plan changes its cluster.
 *
 * @param code why it is not met; empty if it is
 * @param cause empty if it is met
 * @param sentence the cause and what to do
 * @param answers the commands to run next
 */
public record PlanRequirement(
        Kind kind, State state, String code, String cause, String sentence, List<Answer> answers) {
    public PlanRequirement {
        answers = List.copyOf(answers);
    }

    PlanRequirement(Kind kind, State state, String code, String sentence, List<Answer> answers) {
        this(kind, state, code, sentence, sentence, answers);
    }

    /** Without the commands that name the plan, which a dry run does not keep. */
    public PlanRequirement unstored() {
        List<Answer> others = answers.stream()
                .filter(answer -> !Set.of("approve", "rehearse").contains(answer.name()))
                .toList();
        return new PlanRequirement(kind, state, code, kind == Kind.APPROVAL ? cause : sentence, others);
    }

    /** What a requirement is about, in the order of evaluation. */
    public enum Kind implements Labelled {
        /** No other rollout or leftover blocks the plan. */
        CLUSTER,
        /** The other clusters on its hosts are idle, and for a patch as they were planned. */
        HOSTS,
        /** The releases, notes, recipe and configuration are unchanged since planning. */
        INPUTS,
        /** The nodes are unchanged since planning. */
        NODES,
        /** An operator has accepted the data that the plan leaves out or drops. It is listed only while that is missing. */
        DATA,
        /** The plan fits into its window. */
        WINDOW,
        /** The release policy that made the plan still permits it. */
        POLICY,
        REHEARSAL,
        REVIEW,
        APPROVAL,
        /** No freeze, hold or closed window forbids a start now. */
        CALENDAR
    }

    /** The result of the evaluation. */
    public enum State implements Labelled {
        MET,
        UNMET,
        /** The agents have not supplied what the evaluation needs. This blocks as {@link #UNMET} does. */
        NOT_CHECKED
    }

    /** Whether {@code rota apply} is refused because of it. A plan may be applied while the calendar is closed, and then waits. */
    public boolean refusesApply() {
        return state != State.MET && kind != Kind.CALENDAR;
    }

    /** Whether something that the plan was made from is known to have changed. */
    public boolean isStale() {
        return state == State.UNMET && needsNewPlan();
    }

    /** Whether this plan can never meet it. */
    public boolean needsNewPlan() {
        return PlanRequirements.needsNewPlan(code);
    }
}
