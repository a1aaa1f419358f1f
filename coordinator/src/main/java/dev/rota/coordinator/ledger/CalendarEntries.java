package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.Transition;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Applies calendar entries. Restrictions affect active rollouts immediately. Permissions depend on time zone rules and
 * take effect when the leader next evaluates the calendar.
 */
final class CalendarEntries {
    private CalendarEntries() {}

    static Outcome removed(CoordinatorState s, Entry.FreezeRemoved e) {
        SortedMap<String, Freeze> freezes = new TreeMap<>(s.calendar().freezes());
        return freezes.remove(e.name()) == null
                ? new Outcome.Rejected(RefusalCode.NO_FREEZE, "freeze " + e.name() + " does not exist")
                : CoordinatorStateMachine.accepted(s.with(s.calendar().withFreezes(freezes)), e.requestId(), e.name());
    }

    static Outcome held(CoordinatorState s, Entry.AllHeld e) {
        CalendarAdmission held = CalendarAdmission.closed(
                CalendarAdmission.ALL_HELD, e.standstill().sentence(), Optional.empty());
        CoordinatorState still = s.with(s.calendar().with(Optional.of(e.standstill())));
        return CoordinatorStateMachine.accepted(admitting(still, e.standstill().at(), r -> held), e.requestId(), "all");
    }

    static Outcome released(CoordinatorState s, Entry.AllReleased e) {
        return s.calendar().globalPause().isEmpty()
                ? new Outcome.Rejected(RefusalCode.NOT_HELD, "'rota hold --all' is not active")
                : CoordinatorStateMachine.accepted(s.with(s.calendar().with(Optional.empty())), e.requestId(), "all");
    }

    static Outcome changed(CoordinatorState before, Entry.CalendarChanged e) {
        CoordinatorState s = before;
        for (Entry change : e.changes()) {
            Outcome outcome = CoordinatorStateMachine.apply(s, change);
            if (!(outcome instanceof Outcome.Accepted done)) {
                return outcome;
            }
            s = done.state();
        }
        return CoordinatorStateMachine.accepted(s, e.requestId(), "calendar");
    }

    static Outcome added(CoordinatorState s, Entry.WindowAdded e) {
        SortedMap<String, Window> windows = new TreeMap<>(s.calendar().windows());
        windows.put(e.window().name(), e.window());
        return windows.size() > Calendar.MAX_WINDOWS
                ? new Outcome.Rejected(
                        RefusalCode.TOO_MANY_WINDOWS,
                        "the calendar would exceed its limit of " + Calendar.MAX_WINDOWS
                                + " windows; remove some, or add fewer")
                : CoordinatorStateMachine.accepted(
                        s.with(s.calendar().withWindows(windows)),
                        e.requestId(),
                        e.window().name());
    }

    static Outcome removed(CoordinatorState s, Entry.WindowRemoved e) {
        SortedMap<String, Window> windows = new TreeMap<>(s.calendar().windows());
        if (windows.remove(e.name()) == null) {
            return new Outcome.Rejected(RefusalCode.NO_WINDOW, "window " + e.name() + " does not exist");
        }
        Optional<RolloutState> bound = s.rollouts().values().stream()
                .filter(r -> !r.status().ended())
                .filter(r -> r.plan()
                        .options()
                        .binding()
                        .filter(b -> b.window().equals(e.name()))
                        .isPresent())
                .findFirst();
        return bound.<Outcome>map(r -> new Outcome.Rejected(
                        RefusalCode.WINDOW_IN_USE,
                        "rollout " + r.id() + " of cluster " + r.plan().cluster() + " uses window "
                                + e.name() + "; end it first (rota rollouts abort " + r.id()
                                + "), or replace the window (rota windows add " + e.name()
                                + " --replace)"))
                .orElseGet(() -> CoordinatorStateMachine.accepted(
                        s.with(s.calendar().withWindows(windows)), e.requestId(), e.name()));
    }

    static Outcome added(CoordinatorState s, Entry.FreezeAdded e) {
        Freeze f = e.freeze();
        SortedMap<String, Freeze> freezes = new TreeMap<>(s.calendar().freezes());
        freezes.values().removeIf(old -> !old.to().isAfter(f.at()));
        freezes.put(f.name(), f);
        if (freezes.size() > Calendar.MAX_FREEZES) {
            return new Outcome.Rejected(
                    RefusalCode.TOO_MANY_FREEZES,
                    "the calendar would exceed its limit of " + Calendar.MAX_FREEZES
                            + " freezes; remove some, or add fewer");
        }
        CoordinatorState frozen = admitting(
                s.with(s.calendar().withFreezes(freezes)), f.at(), r -> f.stops(r.plan()) ? cut(r, f) : r.admission());
        return CoordinatorStateMachine.accepted(frozen, e.requestId(), f.name());
    }

    /** Applies only this freeze. The leader evaluates other freezes and the windows later. */
    private static CalendarAdmission cut(RolloutState r, Freeze f) {
        CalendarAdmission now = r.admission();
        if (f.covers(f.at())) {
            return now.code().equals(CalendarAdmission.ALL_HELD)
                    ? now
                    : CalendarAdmission.closed(CalendarAdmission.FROZEN, f.sentence(), Optional.empty());
        }
        boolean sooner = now.code().isEmpty()
                && f.from().isAfter(f.at())
                && now.until().filter(end -> !f.from().isBefore(end)).isEmpty();
        return sooner ? CalendarAdmission.until(f.from(), Optional.empty()) : now;
    }

    /** Sends an admission event to each active rollout, as if the leader had evaluated the calendar. */
    private static CoordinatorState admitting(
            CoordinatorState before, Instant at, Function<RolloutState, CalendarAdmission> admission) {
        CoordinatorState s = before;
        for (RolloutState r : before.rollouts().values()) {
            if (!r.status().ended()
                    && Engine.next(r, new Event.Admitted(admission.apply(r), at)) instanceof Transition.Accepted a) {
                s = CoordinatorStateMachine.withRollout(s, a.state());
            }
        }
        return s;
    }
}
