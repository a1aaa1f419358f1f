package dev.rota.hold;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.calendar.Timetable;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Night;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Rollouts that wait for the calendar, and one that is held because its window has closed. */
final class CalendarHolds {
    /** It is eleven in the evening in Berlin. */
    private static final Instant NOW = Situation.T0;

    private static final Calendar OPEN = night("22:00", Duration.ofHours(8));
    private static final Calendar CLOSED = night("02:00", Duration.ofHours(4));

    private CalendarHolds() {}

    static Map<String, String> screens() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("outside-window", waits(CLOSED));
        all.put("too-short", waits(night("22:00", Duration.ofMinutes(61))));
        all.put(
                "frozen",
                waits(OPEN.withFreezes(new TreeMap<>(Map.of(
                        "freeze-1",
                        new Freeze(
                                "freeze-1",
                                NOW.minusSeconds(600),
                                NOW.plusSeconds(3600),
                                Scope.ALL,
                                "incident 4711",
                                "ben",
                                NOW))))));
        all.put("all-held", waits(OPEN.with(Optional.of(new GlobalPause("the storage is failing", "ben", NOW)))));
        all.put("no-window", waits(Calendar.empty()));
        all.put(
                "clock-skew",
                waits(
                        OPEN,
                        CalendarAdmission.closed(
                                CalendarAdmission.CLOCK_SKEW,
                                "the clock of coordinator c1 is more than 5s ahead of the agents and the other"
                                        + " coordinators; correct it, and rollouts resume automatically",
                                Optional.empty())));
        all.put(
                "stale-plan",
                waits(
                        CLOSED,
                        CalendarAdmission.closed(
                                CalendarAdmission.STALE_PLAN,
                                "plan 9f86d081884c is stale: node n2 ran 23.01 and now runs 23.04; make a new plan"
                                        + "; end this rollout first: 'rota rollouts abort r1'",
                                Optional.empty())));
        all.put(
                "not-checked",
                waits(
                        CLOSED,
                        CalendarAdmission.closed(
                                CalendarAdmission.NOT_CHECKED,
                                "the agent of node n2 does not respond, so plan 9f86d081884c cannot be checked; make sure that rota-agent runs there",
                                Optional.empty())));
        Drive closing = drive(AtClose.HOLD, says(OPEN)).untilWorking("n2", Phase.STOP);
        all.put("window-closed", Holds.why(closing.admit(says(CLOSED)).answer("n2", Outcome.DONE), CLOSED));
        return all;
    }

    private static Calendar night(String start, Duration duration) {
        Window night = new Window(
                "night",
                "Europe/Berlin",
                LocalDateTime.parse("2026-01-01T" + start),
                "FREQ=DAILY",
                List.of(),
                List.of(),
                duration,
                Scope.ALL,
                "ann",
                NOW);
        return Calendar.empty().withWindows(new TreeMap<>(Map.of(night.name(), night)));
    }

    private static Plan plan(AtClose atClose) {
        return Night.bound(Holds.chat().plan(), atClose);
    }

    private static CalendarAdmission says(Calendar calendar) {
        return new Timetable(calendar).admission(plan(AtClose.FINISH), NOW);
    }

    private static Drive drive(AtClose atClose, CalendarAdmission admission) {
        return Drive.of(Holds.chat(), plan(atClose), admission);
    }

    private static String waits(Calendar calendar) {
        return waits(calendar, says(calendar));
    }

    private static String waits(Calendar calendar, CalendarAdmission admission) {
        return Holds.why(
                drive(AtClose.FINISH, admission).until(r -> r.status() instanceof WaitingForCalendar), calendar);
    }
}
