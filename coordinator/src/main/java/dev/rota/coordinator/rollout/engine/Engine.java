package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import dev.rota.coordinator.rollout.state.Transition;
import dev.rota.coordinator.rollout.state.Transition.Accepted;
import dev.rota.coordinator.rollout.state.Transition.Rejected;
import dev.rota.coordinator.rollout.turn.FinalBackup;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.rollout.turn.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rollout state machine: a pure function from a state and an event to a new state or a rejection.
 *
 * <p>Each transition first records the event, then lets {@link StepScheduler} start whatever is ready, and finally
 * checks {@link SafetyRules}. A violation holds the rollout instead, or rejects the event if no safe hold exists. Time
 * comes only from events. {@link PendingEffects} derives the work to dispatch from the resulting state.
 */
public final class Engine {
    /** How long a gate before a step may fail before the rollout is held. The health gate has its own setting. */
    public static final Duration PERMIT_RETRY = Duration.ofSeconds(30);

    /** How long the coordinator waits for a result beyond the step's deadline, so that an agent has time to restart. */
    public static final Duration ANSWER_GRACE = Waits.ANSWER_GRACE;

    private Engine() {}

    /** Applies an event to a state. */
    public static Transition next(RolloutState state, Event event) {
        if (state.status().ended()) {
            return new Rejected(
                    RefusalCode.ENDED,
                    "rollout " + state.id() + " has already ended as "
                            + state.status().label()
                            + (event instanceof Event.Controlled c && c.control() == Event.Control.ROLLBACK
                                    ? ""
                                    : "; to continue, make a new plan"));
        }
        if (state.batch() < 0 && !(event instanceof Event.Began)) {
            return new Rejected(RefusalCode.NOT_BEGUN, "rollout " + state.id() + " has not started");
        }
        if (event instanceof Event.TimePassed e && !e.clockStep().isZero()) {
            // Nothing starts or ends.
            RolloutState shifted = Waits.shifted(state, e.clockStep());
            return new Accepted(shifted.equals(state) ? state : shifted.nextRevision());
        }
        // The safety rules do not count a step that never reached an agent.
        RolloutState base = OutsideChanges.withdrawn(state, event);
        Transition handled = event.accept(new Handlers(WindowCloseRules.noticed(base, event.at())));
        if (!(handled instanceof Accepted accepted)) {
            return handled;
        }
        RolloutState recorded = accepted.state();
        if (recorded.status().ended()) {
            // An abort that starts nothing needs no check, and no hold may take its place.
            return new Accepted(waited(state, recorded, event.at()).nextRevision());
        }
        RolloutState advanced = StepScheduler.advance(recorded, event.at());
        Optional<SafetyRules.Violation> violation = SafetyRules.check(base, advanced);
        RolloutState after = advanced;
        if (violation.isPresent()) {
            Optional<RolloutState> held = Stream.of(recorded, gateStuck(base, event))
                    .filter(s -> s.status().asked().equals(recorded.status().asked()))
                    .map(s -> held(s, violation.get(), event.at()))
                    .filter(s -> SafetyRules.check(base, s).isEmpty())
                    .findFirst();
            if (held.isEmpty()) {
                return new Rejected(RefusalCode.SAFETY_RULE, violation.get().sentence());
            }
            after = held.get();
        }
        return new Accepted(
                after.equals(state) ? state : waited(state, after, event.at()).nextRevision());
    }

    /** Accumulates the time that the rollout waited for an operator or the calendar. */
    private static RolloutState waited(RolloutState before, RolloutState state, Instant now) {
        boolean continues =
                before.status() instanceof WaitingForCalendar && !(state.status() instanceof WaitingForCalendar);
        RolloutState after = continues ? BudgetRules.probedAgain(state, now) : state;
        return before.status().waitsSince().equals(after.status().waitsSince())
                ? after
                : before.status()
                        .waitsSince()
                        .map(since -> after.waited(Duration.between(since, now)))
                        .orElse(after);
    }

    /** Marks a gate as stuck when passing it would violate a safety rule, so that the node waits for an operator. */
    private static RolloutState gateStuck(RolloutState s, Event event) {
        return event instanceof Event.GateObserved e && s.nodes().get(e.node()) instanceof Gating g
                ? s.with(e.node(), g.stuck())
                : s;
    }

    private static RolloutState held(RolloutState s, SafetyRules.Violation v, Instant now) {
        return FailureHandler.hold(
                s, new Held(HoldCode.SAFETY_RULE, v.node(), v.phase(), v.sentence(), List.of(), now));
    }

    private record Handlers(RolloutState state) implements Event.Visitor<Transition> {
        @Override
        public Transition began(Event.Began e) {
            return state.batch() >= 0
                    ? new Rejected(RefusalCode.BEGUN, "rollout " + state.id() + " has already started")
                    : new Accepted(StepScheduler.open(state.withBatch(0)));
        }

        @Override
        public Transition stepReported(Event.StepReported e) {
            return StepResultHandler.reported(state, e);
        }

        @Override
        public Transition looked(Event.GateObserved e) {
            if (!(state.nodes().get(e.node()) instanceof NodeState.Gating g)
                    || g.purpose() != e.purpose()
                    || g.attempt() != e.attempt()) {
                return new Transition.Rejected(RefusalCode.LATE, "this gate of " + e.node() + " is not open");
            }
            GateStrategy gate = GateStrategy.of(g.purpose());
            return new Transition.Accepted(
                    e.at().isBefore(gate.notBefore(state, e.node(), g)) ? state : gate.observed(state, g, e));
        }

        @Override
        public Transition probed(Event.Probed e) {
            return new Accepted(BudgetRules.probed(state, e));
        }

        @Override
        public Transition admitted(Event.Admitted e) {
            if (e.admission().equals(state.admission())) {
                return new Accepted(state);
            }
            RolloutState updated = WindowCloseRules.admitted(state, e.admission());
            RolloutState closedIfExpired = WindowCloseRules.noticed(updated, e.at());
            return new Accepted(CalendarGate.reevaluate(closedIfExpired, e.at()));
        }

        @Override
        public Transition rechecked(Event.Rechecked e) {
            RolloutState s =
                    state.with(state.monitoring().without(e.recovered())).counted(e.census());
            return new Accepted(e.problems().isEmpty() ? s : FailureHandler.hold(s, OutsideChanges.hold(s, e)));
        }

        @Override
        public Transition servedAgain(Event.ServedAgain e) {
            return new Accepted(FinalBackup.of(state).map(FinalBackup::outdated).orElse(state));
        }

        @Override
        public Transition timePassed(Event.TimePassed e) {
            return new Accepted(StepResultHandler.overdue(state, e.at()));
        }

        @Override
        public Transition controlled(Event.Controlled e) {
            return ControlHandler.controlled(state, e);
        }

        @Override
        public Transition confirmed(Event.Confirmed e) {
            return ControlHandler.confirmed(state, e);
        }

        @Override
        public Transition recipeAdopted(Event.RecipeAdopted e) {
            return ControlHandler.recipeAdopted(state, e);
        }
    }
}
