package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Calendar;
import dev.rota.coordinator.legacy.domain.Freeze;
import dev.rota.coordinator.legacy.domain.Times;
import dev.rota.coordinator.legacy.engine.Engine;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.engine.Transition;
import dev.rota.coordinator.legacy.ledger.Ledger.Outcome;
import dev.rota.coordinator.legacy.state.Event;
import dev.rota.wire.journal.v1.WindowRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

final class CalendarEntries {
    private CalendarEntries() {}

    static Outcome apply(CoordinatorState s, Entry entry) {
        if (entry instanceof Entry.WindowAdded e) {
            return added(s, e);
        } else if (entry instanceof Entry.WindowRemoved e) {
            return removed(s, e);
        } else if (entry instanceof Entry.FreezeAdded e) {
            return added(s, e);
        } else if (entry instanceof Entry.FreezeRemoved e) {
            SortedMap<String, Freeze> freezes = new TreeMap<>(s.calendar().freezes());
            return freezes.remove(e.name()) == null
                    ? new Outcome.Rejected("NO_FREEZE")
                    : Ledger.accepted(s.with(s.calendar().withFreezes(freezes)), e.requestId(), e.name());
        } else if (entry instanceof Entry.CalendarChanged e) {
            return changed(s, e);
        } else if (entry instanceof Entry.AllHeld e) {
            Admission held = Admission.closed(
                    Admission.ALL_HELD,
                    e.standstill().getBy() + " has stopped everything: "
                            + e.standstill().getReason(),
                    Optional.empty());
            CoordinatorState still = s.with(s.calendar().with(Optional.of(e.standstill())));
            return Ledger.accepted(
                    admitting(still, Times.instant(e.standstill().getAtUs()), r -> held), e.requestId(), "all");
        } else {
            Entry.AllReleased e = (Entry.AllReleased) entry;
            return s.calendar().standstill().isEmpty()
                    ? new Outcome.Rejected("NOT_HELD")
                    : Ledger.accepted(s.with(s.calendar().with(Optional.empty())), e.requestId(), "all");
        }
    }

    private static Outcome changed(CoordinatorState before, Entry.CalendarChanged e) {
        CoordinatorState s = before;
        for (Entry change : e.changes()) {
            Outcome outcome = apply(s, change);
            if (!(outcome instanceof Outcome.Accepted done)) {
                return outcome;
            }
            s = done.state();
        }
        return Ledger.accepted(s, e.requestId(), "calendar");
    }

    private static Outcome added(CoordinatorState s, Entry.WindowAdded e) {
        SortedMap<String, WindowRecord> windows = new TreeMap<>(s.calendar().windows());
        windows.put(e.window().getName(), e.window());
        return windows.size() > Calendar.MAX_WINDOWS
                ? new Outcome.Rejected("TOO_MANY_WINDOWS")
                : Ledger.accepted(
                        s.with(s.calendar().withWindows(windows)),
                        e.requestId(),
                        e.window().getName());
    }

    private static Outcome removed(CoordinatorState s, Entry.WindowRemoved e) {
        SortedMap<String, WindowRecord> windows = new TreeMap<>(s.calendar().windows());
        if (windows.remove(e.name()) == null) {
            return new Outcome.Rejected(Admission.NO_WINDOW);
        }
        Optional<RolloutState> bound = s.rollouts().values().stream()
                .filter(r -> !r.status().ended())
                .filter(r -> r.plan()
                        .policy()
                        .binding()
                        .filter(b -> b.window().equals(e.name()))
                        .isPresent())
                .findFirst();
        return bound.<Outcome>map(r -> new Outcome.Rejected("WINDOW_IN_USE"))
                .orElseGet(() -> Ledger.accepted(s.with(s.calendar().withWindows(windows)), e.requestId(), e.name()));
    }

    private static Outcome added(CoordinatorState s, Entry.FreezeAdded e) {
        Freeze f = e.freeze();
        SortedMap<String, Freeze> freezes = new TreeMap<>(s.calendar().freezes());
        freezes.values().removeIf(old -> !old.to().isAfter(f.at()));
        freezes.put(f.name(), f);
        if (freezes.size() > Calendar.MAX_FREEZES) {
            return new Outcome.Rejected("TOO_MANY_FREEZES");
        }
        CoordinatorState frozen = admitting(
                s.with(s.calendar().withFreezes(freezes)), f.at(), r -> f.stops(r.plan()) ? cut(r, f) : r.admission());
        return Ledger.accepted(frozen, e.requestId(), f.name());
    }

    private static Admission cut(RolloutState r, Freeze f) {
        Admission now = r.admission();
        if (f.covers(f.at())) {
            return now.code().equals(Admission.ALL_HELD)
                    ? now
                    : Admission.closed(Admission.FROZEN, f.sentence(), Optional.empty());
        }
        boolean sooner = now.code().isEmpty()
                && f.from().isAfter(f.at())
                && now.until().filter(end -> !f.from().isBefore(end)).isEmpty();
        return sooner ? Admission.until(f.from(), Optional.empty()) : now;
    }

    private static CoordinatorState admitting(
            CoordinatorState before, Instant at, Function<RolloutState, Admission> admission) {
        CoordinatorState s = before;
        for (RolloutState r : before.rollouts().values()) {
            if (!r.status().ended()
                    && Engine.next(r, new Event.Admitted(admission.apply(r), at)) instanceof Transition.Accepted a) {
                s = Ledger.withRollout(s, a.state());
            }
        }
        return s;
    }
}
