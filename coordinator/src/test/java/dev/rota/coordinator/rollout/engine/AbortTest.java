package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.rollout.RolloutCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.Transition;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An accepted abort stays in force, and a forced one ends the rollout from every state. */
class AbortTest {
    private static Map<String, RolloutState> active() {
        Map<String, RolloutState> all = new LinkedHashMap<>(TransitionTable.samples());
        all.putAll(CalendarTable.samples());
        all.putAll(CalendarTable.late());
        all.values().removeIf(s -> s.status().ended() || s.batch() < 0);
        return all;
    }

    private static Optional<RolloutState> after(RolloutState s, Event event) {
        return Engine.next(s, event) instanceof Transition.Accepted a ? Optional.of(a.state()) : Optional.empty();
    }

    private static RolloutState aborted(RolloutState s, String reason) {
        return after(s, new Event.Controlled(Control.ABORT, "ann", reason, Situation.T0))
                .orElse(s);
    }

    private static void staysInForce(String path, RolloutState s, int depth) {
        assertThat(s.status().ended()
                        || s.status()
                                .asked()
                                .filter(RolloutStatus.Stopping::abort)
                                .isPresent())
                .as("%s: %s", path, s.status())
                .isTrue();
        if (depth > 0 && !s.status().ended()) {
            Map<String, Event> events = new LinkedHashMap<>(TransitionTable.events(s));
            events.putAll(CalendarTable.events(s));
            events.forEach((name, event) -> after(s, event)
                    .filter(next -> !next.equals(s))
                    .ifPresent(next -> staysInForce(path + ", " + name, next, depth - 1)));
        }
    }

    private static void recordsStepsInProgress(String name, RolloutState before, RolloutState after) {
        before.nodes().forEach((node, state) -> {
            if (state instanceof Working w) {
                assertThat(after.node(node)).as(name).isNotEqualTo(w);
                assertThat(UnknownSteps.open(after, node))
                        .as(name)
                        .anyMatch(r -> r.phase() == w.phase() && r.attempt() == w.attempt());
            }
        });
    }

    @Test
    void noEventLosesAnAcceptedAbort() {
        active().forEach((name, s) -> staysInForce(name, aborted(s, ""), 2));
    }

    @Test
    void anAbortThatDoesNotWaitRecordsTheStepsInProgressAsUnknown() {
        active().forEach((name, s) -> {
            if (s.status() instanceof RolloutStatus.Held && !BudgetRules.anyContinues(s)) {
                recordsStepsInProgress(name, s, aborted(s, ""));
            }
        });
    }

    @Test
    void aForcedAbortEndsEveryStateAndUndoesNothing() {
        active().forEach((name, s) -> {
            RolloutState ended = aborted(s, "n1 has died");
            assertThat(ended.status()).as(name).isInstanceOf(RolloutStatus.Aborted.class);
            assertThat(ended.compensations()).as(name).isEqualTo(s.compensations());
            assertThat(ended.attempts()).as(name).isEqualTo(s.attempts());
            recordsStepsInProgress(name, s, ended);
        });
    }

    @Test
    void aRolloutThatIsAbortingPointsToTheForcedAbort() {
        Drive d = TransitionTable.soft().untilWorking("n1", Phase.INSTALL).control(Control.ABORT);
        String force = "rota rollouts abort r1 --force --reason TEXT";
        assertThat(WaitExplanation.answers(d.rollout()))
                .extracting(WaitExplanation.Answer::command)
                .containsExactly(force);
        assertThat(d.send(new Event.Controlled(Control.ABORT, "ann", d.now())).toString())
                .contains(force);
    }

    @Test
    void aPauseOrAbortOutlastsAManualStep() {
        for (Control control : List.of(Control.PAUSE, Control.ABORT)) {
            Drive d = Drive.of(Situation.of("desk", "1.0", "1.1", "n1", "n2")
                    .mode(Mode.FULL_STOP)
                    .recipeText(t -> t + "manual:\n  - {due: installed, what: edit a file}\n"));
            d.untilWorking("n1", Phase.INSTALL).control(control);
            RolloutStatus asked = d.rollout().status();
            d.until(r -> r.status() instanceof RolloutStatus.Unconfirmed);
            assertThat(RolloutCodec.decode(
                            RolloutCodec.encode(d.rollout(), 0),
                            List.of(d.rollout().plan())))
                    .isEqualTo(d.rollout());
            d.send(new Event.Confirmed(List.of(), "ben", d.now()));
            assertThat(d.rollout().status())
                    .isInstanceOf(RolloutStatus.Stopping.class)
                    .isEqualTo(asked);
        }
    }

    @Test
    void aHeldRolloutThatWasPausedStartsNoFurtherTurn() {
        Drive d = TransitionTable.soft().untilWorking("n1", Phase.UNDRAIN).answer("n1", Outcome.FAILED);
        d.control(Control.PAUSE).control(Control.RETRY).until(r -> r.status() instanceof RolloutStatus.Paused);
        assertThat(d.rollout().changed("n2")).isFalse();
    }
}
