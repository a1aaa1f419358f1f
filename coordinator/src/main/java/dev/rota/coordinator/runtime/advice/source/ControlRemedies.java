package dev.rota.coordinator.runtime.advice.source;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.explain.HoldRemedy;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.rollout.engine.FailedMigrations;
import dev.rota.coordinator.rollout.engine.WindowCloseRules;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Drafts the remedies that act on the active rollout. */
public final class ControlRemedies {
    /** A pause resolves nothing, and an abort is offered only by {@link #abort}. */
    private static final Set<ControlCommand> ENDING =
            EnumSet.of(ControlCommand.PAUSE, ControlCommand.ABORT, ControlCommand.FORCE_ABORT);

    private ControlRemedies() {}

    /** The answers that the rollout's record allows, beginning with the one that simply continues it. */
    public static List<Remedy> drafts(Situation s) {
        if (s.active().isEmpty()) {
            return List.of();
        }
        RolloutState r = s.active().get();
        if (r.status() instanceof RolloutStatus.WaitingForCalendar) {
            return List.of(follow(r));
        }
        if (r.status().waitsSince().isEmpty()) {
            boolean mendsNothing =
                    s.onlyCopies() && (!s.nodes().allMatch(s::works) || s.has(HoldCode.MEMBERS_DISAGREE));
            Remedy follow = follow(r).withUnrelated(mendsNothing);
            return s.silentNodeOf(r).isPresent() ? List.of(follow, forceAbort(r)) : List.of(follow);
        }
        List<Remedy> drafts = new ArrayList<>();
        for (WaitExplanation.Answer answer : s.why().orElseThrow().answers()) {
            ControlCommand.of(answer.name())
                    .filter(command -> !ENDING.contains(command))
                    .ifPresent(command -> drafts.add(answer(r, command, answer)));
        }
        return drafts;
    }

    private static Remedy follow(RolloutState r) {
        boolean stopping = r.status().asked().isPresent();
        String effect = "let " + r.id() + (stopping ? " reach its next safe point" : " continue");
        return Remedy.draft(RemedyType.FOLLOW, Direction.CONTINUE, effect, Steps.follow(r.id()))
                .withPartial(stopping);
    }

    private static Remedy forceAbort(RolloutState r) {
        return Remedy.draft(
                        RemedyType.FORCE_ABORT,
                        Direction.REPAIR,
                        "end " + r.id() + " at once; nothing is undone",
                        Steps.control(ControlCommand.FORCE_ABORT, r.id()))
                .assuming(HoldCode.AGENT_SILENT.name(), "make sure that the host is switched off")
                .withPartial(true)
                .withNeedsAdmin(true)
                .withNeedsReason(true)
                .despite(Drawback.GIVES_UP_SAFEGUARD);
    }

    private static Remedy answer(RolloutState r, ControlCommand command, WaitExplanation.Answer answer) {
        RemedyType type = RemedyType.of(command);
        String title = type == RemedyType.ROLLBACK
                ? "Roll back " + NameLists.text(WindowCloseRules.stuck(r).keySet())
                : type.title();
        return Remedy.draft(type, Direction.CONTINUE, effect(r, command, answer), Steps.control(command, r.id()))
                .withTitle(title)
                .withNeedsReason(command.needsReason())
                .withNeedsAdmin(command == ControlCommand.ADOPT_RECIPE);
    }

    /** Some answers begin with what the operator must do first. A remedy has that as its precondition instead. */
    private static String effect(RolloutState r, ControlCommand command, WaitExplanation.Answer answer) {
        if (command == ControlCommand.RETRY && r.status() instanceof RolloutStatus.Held hold) {
            return HoldRemedy.of(r, hold).then();
        }
        if (command == ControlCommand.ACCEPT_MIGRATION) {
            String names = FailedMigrations.names(FailedMigrations.acceptable(r));
            return "continue after " + (names.isEmpty() ? "it" : names) + "; Rota does not check it";
        }
        return answer.action();
    }

    /** The plain abort of a waiting rollout. It is a good way out only if the rollout cannot continue, and it leaves nothing wrong or the plan is outdated. */
    public static Optional<Remedy> abort(Situation s, List<Remedy> others) {
        if (s.active().flatMap(r -> r.status().waitsSince()).isEmpty()
                || others.stream().anyMatch(other -> other.type() == RemedyType.ABORT)) {
            return Optional.empty();
        }
        RemedyStep step = Steps.control(ControlCommand.ABORT, s.active().get().id());
        boolean leavesProblems = (!s.findings().isEmpty() && !s.abortReturnsService()) || s.mixedReleases();
        boolean couldContinue = others.stream().anyMatch(other -> other.continuesRollout() && !other.lastResort());
        // Rota asks what a change outside the rollout has done to the data only once the rollout has ended.
        boolean leadsToQuestions = OutsideChanges.outdatedPlan(s.active().get());
        boolean lastResort = couldContinue || (leavesProblems && !leadsToQuestions);
        return s.why().orElseThrow().answers().stream()
                .filter(answer -> answer.name().equals(ControlCommand.ABORT.label()))
                .findFirst()
                .map(answer -> Remedy.draft(RemedyType.ABORT, Direction.REPAIR, answer.effect(), step)
                        .withPartial(leavesProblems))
                .map(abort -> lastResort ? abort.despite(Drawback.LEAVES_TROUBLE) : abort);
    }
}
