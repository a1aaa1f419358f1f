package dev.rota.coordinator.legacy.format;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Calendar;
import dev.rota.coordinator.legacy.domain.Sight;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.ledger.CoordinatorState;
import dev.rota.coordinator.legacy.ledger.Entry;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Policy;
import dev.rota.coordinator.legacy.script.Runs;
import dev.rota.coordinator.legacy.state.Event;
import dev.rota.coordinator.legacy.state.RolloutStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Frozen copy of {@code codec.Formats} as of journal format 6. */
final class Formats {
    static final int FIRST = 1;
    static final int GOING_BACK = 2;
    static final int STAYING = 3;
    static final int CALENDAR = 4;
    static final int PATCHING = 5;
    static final int SURVEY = 6;

    static final int NEWEST = SURVEY;

    private static final Set<Event.Control> GO_BACK =
            EnumSet.of(Event.Control.ROLLBACK, Event.Control.ROLLBACK_ALL, Event.Control.SKIP);

    private Formats() {}

    static int of(Entry entry) {
        if (needsSurvey(entry)) {
            return SURVEY;
        }
        if (needsPatching(entry)) {
            return PATCHING;
        }
        if (needsCalendar(entry)) {
            return CALENDAR;
        }
        boolean staying = entry instanceof Entry.PlanMade p
                ? needsStaying(p.plan())
                : entry instanceof Entry.RolloutChanged c
                        && c.event() instanceof Event.StepReported r
                        && r.key().phase() == Phase.RELOAD;
        if (staying) {
            return STAYING;
        }
        boolean later = entry instanceof Entry.PlanMade p
                ? needsGoingBack(p.plan())
                : entry instanceof Entry.RolloutStarted r
                        ? !r.known().isEmpty()
                        : entry instanceof Entry.UndoneByHand
                                || (entry instanceof Entry.RolloutChanged c && needsGoingBack(c.event()));
        return later ? GOING_BACK : FIRST;
    }

    static int of(CoordinatorState state) {
        if (state.plans().values().stream().anyMatch(Formats::needsSurvey)
                || state.rollouts().values().stream().anyMatch(r -> needsSurvey(r.plan()))) {
            return SURVEY;
        }
        if (state.runs().all().stream().anyMatch(r -> r.script().patches())
                || state.clusterFacts().leftOver().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(c -> c.phase() == Phase.STAGE)
                || state.plans().values().stream().anyMatch(Formats::needsPatching)
                || state.rollouts().values().stream().anyMatch(r -> needsPatching(r.plan()))) {
            return PATCHING;
        }
        if (!state.calendar().equals(Calendar.empty())
                || !state.runs().equals(Runs.none())
                || state.plans().values().stream().anyMatch(Formats::needsCalendar)
                || state.rollouts().values().stream().anyMatch(Formats::needsCalendar)) {
            return CALENDAR;
        }
        if (state.plans().values().stream().anyMatch(Formats::needsStaying)
                || state.rollouts().values().stream().anyMatch(r -> needsStaying(r.plan()))) {
            return STAYING;
        }
        boolean later = state.plans().values().stream().anyMatch(Formats::needsGoingBack)
                || state.rollouts().values().stream().anyMatch(Formats::needsGoingBack)
                || !state.clusterFacts().leftOver().isEmpty();
        return later ? GOING_BACK : FIRST;
    }

    private static boolean needsSurvey(Entry entry) {
        return entry instanceof Entry.PlanMade p
                ? needsSurvey(p.plan())
                : entry instanceof Entry.RolloutChanged c
                        && c.event() instanceof Event.StepReported r
                        && r.key().phase().runsSql();
    }

    private static boolean needsSurvey(Plan plan) {
        return !plan.evidence().detected().isEmpty()
                || !plan.evidence().sql().isEmpty()
                || !plan.rollbackObstacle().isEmpty()
                || plan.hops().stream()
                        .anyMatch(h -> h.usesLocalRelease() || !h.detached().isEmpty());
    }

    private static boolean needsPatching(Entry entry) {
        return entry instanceof Entry.PlanMade p
                ? needsPatching(p.plan())
                : entry instanceof Entry.RunStarted r && r.script().patches();
    }

    private static boolean needsPatching(Plan plan) {
        return plan.patch().isPresent()
                || plan.batches().stream()
                        .flatMap(b -> b.lanes().stream())
                        .flatMap(l -> l.steps().stream())
                        .anyMatch(s -> s.undo() && s.phase() == Phase.STAGE);
    }

    private static boolean needsCalendar(Entry entry) {
        if (entry instanceof Entry.PlanMade p) {
            return needsCalendar(p.plan());
        } else if (entry instanceof Entry.RolloutStarted r) {
            return !r.admission().equals(Admission.FREE);
        } else if (entry instanceof Entry.RolloutChanged c) {
            return c.event() instanceof Event.Admitted;
        }
        return entry instanceof Entry.RunStarted
                || entry instanceof Entry.RunChanged
                || entry instanceof Entry.WindowAdded
                || entry instanceof Entry.WindowRemoved
                || entry instanceof Entry.FreezeAdded
                || entry instanceof Entry.FreezeRemoved
                || entry instanceof Entry.CalendarChanged
                || entry instanceof Entry.AllHeld
                || entry instanceof Entry.AllReleased
                || entry instanceof Entry.Announced;
    }

    private static boolean needsCalendar(Plan plan) {
        return plan.policy().binding().isPresent();
    }

    private static boolean needsCalendar(RolloutState s) {
        return needsCalendar(s.plan())
                || !s.admission().equals(Admission.FREE)
                || s.status() instanceof RolloutStatus.Barred;
    }

    private static boolean needsStaying(Plan plan) {
        return plan.restarts() || plan.reload().isPresent();
    }

    private static boolean needsGoingBack(RolloutState s) {
        return needsGoingBack(s.plan())
                || !s.back().isEmpty()
                || !s.skipped().isEmpty()
                || !s.compensations().isEmpty()
                || s.status() instanceof RolloutStatus.RolledBack
                || (s.status() instanceof RolloutStatus.Held h && h.asked().isPresent())
                || !s.overseen().known().isEmpty();
    }

    private static boolean needsGoingBack(Plan plan) {
        return !plan.policy().equals(Policy.DEFAULT)
                || plan.hops().stream().anyMatch(h -> h.takesBack().isPresent())
                || plan.batches().stream()
                        .flatMap(b -> b.lanes().stream())
                        .flatMap(l -> l.steps().stream())
                        .anyMatch(s -> s.back() || s.undo())
                || plan.repair();
    }

    private static boolean needsGoingBack(Event event) {
        return event instanceof Event.Probed
                || (event instanceof Event.Looked l && !l.sight().equals(Sight.none()))
                || (event instanceof Event.Controlled c && GO_BACK.contains(c.control()));
    }
}
