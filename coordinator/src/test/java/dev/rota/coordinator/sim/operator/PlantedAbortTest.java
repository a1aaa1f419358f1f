package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Stopping;
import java.util.EnumSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** The simulation must notice an engine that does not return the old release after an early abort. */
class PlantedAbortTest {
    private static final String UPGRADE = "rota upgrade shop --to 2.0";
    private static final String ABORT = "rota rollouts abort shop";

    @Test
    void anAbortThatWaitsForTheSafePointIsNoticed() {
        assertThat(brokenRule(PlantedAbortTest::onlyAtTheSafePoint, UPGRADE, "until backup", ABORT, "settle"))
                .isEqualTo("a full stop goes on after an abort before its installation");
    }

    @Test
    void anAbortThatLeavesTheNodesStoppedIsNoticed() {
        String failure = "fail backup FAILS_BEFORE_EFFECT";
        assertThat(brokenRule(PlantedAbortTest::atOnce, failure, UPGRADE, "settle", ABORT, "settle"))
                .isEqualTo("an abort before the installation leaves a node out of service");
    }

    private static String brokenRule(BiFunction<CoordinatorState, Entry, Outcome> planted, String... lines) {
        return Session.run(
                        1,
                        EnumSet.of(Trait.SHARED, Trait.MIGRATE, Trait.FULL_STOP, Trait.STOPPED_BACKUP),
                        session -> {
                            session.world().plant(planted);
                            new Scripted(session).run(lines);
                        },
                        false)
                .rule();
    }

    /** The engine takes a pending abort for a pause. */
    private static Outcome onlyAtTheSafePoint(CoordinatorState state, Entry entry) {
        Outcome outcome = CoordinatorStateMachine.apply(pending(state, false), abortAs(entry, Event.Control.PAUSE, ""));
        return outcome instanceof Outcome.Accepted next
                ? new Outcome.Accepted(pending(next.state(), true), next.subject())
                : outcome;
    }

    private static Outcome atOnce(CoordinatorState state, Entry entry) {
        return CoordinatorStateMachine.apply(state, abortAs(entry, Event.Control.ABORT, "planted"));
    }

    private static Entry abortAs(Entry entry, Event.Control control, String reason) {
        return entry instanceof Entry.RolloutChanged change
                        && change.event() instanceof Event.Controlled asked
                        && asked.control() == Event.Control.ABORT
                ? new Entry.RolloutChanged(
                        change.requestId(),
                        change.rolloutId(),
                        change.expectedRevision(),
                        new Event.Controlled(control, asked.by(), reason, asked.at()))
                : entry;
    }

    private static CoordinatorState pending(CoordinatorState state, boolean abort) {
        SortedMap<String, RolloutState> rollouts = new TreeMap<>(state.rollouts());
        rollouts.replaceAll((id, r) ->
                r.status() instanceof Stopping asked ? r.with(new Stopping(abort, asked.by(), asked.at())) : r);
        return state.withRollouts(rollouts, state.rolloutOrder());
    }
}
