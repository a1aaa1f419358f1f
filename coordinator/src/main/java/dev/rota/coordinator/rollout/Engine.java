package dev.rota.coordinator.rollout;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.rollout.NodeState.Gating;
import dev.rota.coordinator.rollout.RolloutStatus.Barred;
import dev.rota.coordinator.rollout.RolloutStatus.Held;
import dev.rota.coordinator.rollout.Transition.Accepted;
import dev.rota.coordinator.rollout.Transition.Rejected;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state machine of a rollout: a pure function of state and event, without clock or I/O. Each event takes three steps.
 *
 * <ol>
 *   <li>Its handler records or rejects it: {@link StepResultHandler}, {@link GateHandler}, {@link ControlHandler}, or the budget and
 *       calendar rules.
 *   <li>{@link Advance} starts every step and gate that may start now.
 *   <li>{@link SafetyRules} checks the transition. A violation holds the rollout instead, or rejects the event if that is unsafe too.
 * </ol>
 */
public final class Engine {
    /** How long a gate before a step may fail until the rollout is held; the health gate has its own setting. */
    public static final Duration PERMIT_RETRY = Duration.ofSeconds(30);

    /** How long the coordinator waits for an answer beyond the step's own deadline, for an agent that must restart first. */
    public static final Duration ANSWER_GRACE = Duration.ofSeconds(30);

    private Engine() {}

    /** What the event makes of the state. */
    public static Transition next(RolloutState state, Event event) {
        if (state.status().ended()) {
            return new Rejected(
                    RefusalCode.ENDED,
                    "rollout " + state.id() + " has ended, it is "
                            + state.status().label()
                            + (event instanceof Event.Controlled c && c.control() == Event.Control.ROLLBACK
                                    ? "; 'rota plan " + state.plan().cluster() + " --rollback-of " + state.id()
                                            + "' takes it back"
                                    : "; to go on from there, make a new plan"));
        }
        if (state.batch() < 0 && !(event instanceof Event.Began)) {
            return new Rejected(RefusalCode.NOT_BEGUN, "rollout " + state.id() + " has not begun");
        }
        Transition handled = event.accept(new Handlers(Closing.noticed(state, event.at())));
        if (!(handled instanceof Accepted accepted)) {
            return handled;
        }
        RolloutState recorded = accepted.state();
        RolloutState advanced = Advance.advance(recorded, event.at());
        Optional<SafetyRules.Violation> violation = SafetyRules.check(state, advanced);
        RolloutState after = advanced;
        if (violation.isPresent()) {
            Optional<RolloutState> held = Stream.of(recorded, gateStuck(state, event))
                    .map(s -> held(s, violation.get(), event.at()))
                    .filter(s -> SafetyRules.check(state, s).isEmpty())
                    .findFirst();
            if (held.isEmpty()) {
                return new Rejected(RefusalCode.SAFETY_RULE, violation.get().sentence());
            }
            after = held.get();
        }
        return new Accepted(
                after.equals(state) ? state : waited(state, after, event.at()).nextRevision());
    }

    /** Counts the time a person or the calendar let the rollout wait. */
    private static RolloutState waited(RolloutState before, RolloutState state, Instant now) {
        boolean goesOn = before.status() instanceof Barred && !(state.status() instanceof Barred);
        RolloutState after = goesOn ? Budgets.probedAgain(state, now) : state;
        return before.status().waitsSince().equals(after.status().waitsSince())
                ? after
                : before.status()
                        .waitsSince()
                        .map(since -> after.waited(Duration.between(since, now)))
                        .orElse(after);
    }

    /** Undoes the passing of a gate that led to what a safety rule forbids: the node waits for a person before it. */
    private static RolloutState gateStuck(RolloutState s, Event event) {
        return event instanceof Event.Looked e && s.nodes().get(e.node()) instanceof Gating g
                ? s.with(e.node(), g.stuck())
                : s;
    }

    private static RolloutState held(RolloutState s, SafetyRules.Violation v, Instant now) {
        return Failures.hold(s, new Held(HoldCode.SAFETY_RULE, v.node(), v.phase(), v.sentence(), List.of(), now));
    }

    private record Handlers(RolloutState state) implements Event.Visitor<Transition> {
        @Override
        public Transition began(Event.Began e) {
            return state.batch() >= 0 ? new Rejected(RefusalCode.BEGUN, "rollout " + state.id() + " has begun already") : new Accepted(Advance.open(state.withBatch(0)));
        }

        @Override
        public Transition stepReported(Event.StepReported e) {
            return StepResultHandler.reported(state, e);
        }

        @Override
        public Transition looked(Event.Looked e) {
            return GateHandler.looked(state, e);
        }

        @Override
        public Transition probed(Event.Probed e) {
            return new Accepted(Budgets.probed(state, e));
        }

        @Override
        public Transition admitted(Event.Admitted e) {
            if (e.admission().equals(state.admission())) {
                return new Accepted(state);
            }
            RolloutState updated = Closing.admitted(state, e.admission());
            RolloutState closedIfExpired = Closing.noticed(updated, e.at());
            return new Accepted(Admitting.again(closedIfExpired, e.at()));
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
    }
}
