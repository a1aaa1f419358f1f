package dev.rota.coordinator.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.layout.PlanSegment;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** What the calendar says to one plan, an upgrade of a cluster. */
class TimetableTest {
    private static final Plan FREE =
            Situation.of("shop", "1.0", "1.1", "a", "b", "c").plan();
    private static final Instant MONDAY = Instant.parse("2027-01-04T00:00:00Z");
    private static final Window NIGHTS = window("nights", "2027-01-04T22:00", "FREQ=DAILY", Duration.ofHours(4));
    private static final Freeze FAIR = freeze("fair", "2027-01-04T23:00:00Z", "2027-01-06T12:00:00Z", Scope.ALL);

    private static Window window(String name, String start, String rule, Duration duration) {
        return new Window(
                name,
                "Etc/UTC",
                LocalDateTime.parse(start),
                rule,
                List.of(),
                List.of(),
                duration,
                Scope.ALL,
                "ann",
                MONDAY);
    }

    private static Freeze freeze(String name, String from, String to, Scope scope) {
        return new Freeze(name, Instant.parse(from), Instant.parse(to), scope, "busy days", "ann", MONDAY);
    }

    private static Plan bound(String window) {
        WindowBinding binding = new WindowBinding(window, AtClose.FINISH, new TreeMap<>());
        return Plans.withOptions(FREE, FREE.options().with(binding));
    }

    private static Timetable timetable(List<Window> windows, Freeze... freezes) {
        Calendar calendar = Calendar.empty();
        TreeMap<String, Window> w = new TreeMap<>();
        windows.forEach(one -> w.put(one.name(), one));
        TreeMap<String, Freeze> f = new TreeMap<>();
        List.of(freezes).forEach(one -> f.put(one.name(), one));
        return new Timetable(calendar.withWindows(w).withFreezes(f));
    }

    private static Instant at(String time) {
        return Instant.parse(time);
    }

    @Test
    void aPlanThatIsBoundToNothingIsFree() {
        assertThat(timetable(List.of(NIGHTS)).admission(FREE, MONDAY)).isEqualTo(CalendarAdmission.FREE);
        assertThat(timetable(List.of(NIGHTS)).changes(FREE, MONDAY)).isEmpty();
    }

    @Test
    void aPlanWaitsForItsWindow() {
        Timetable t = timetable(List.of(NIGHTS));

        assertThat(t.admission(bound("nights"), MONDAY))
                .isEqualTo(CalendarAdmission.closed(
                        CalendarAdmission.OUTSIDE_WINDOW,
                        "window nights is closed",
                        Optional.of(at("2027-01-04T22:00:00Z"))));
        assertThat(t.changes(bound("nights"), MONDAY)).contains(at("2027-01-04T22:00:00Z"));
        assertThat(t.admission(bound("nights"), at("2027-01-04T22:00:00Z")))
                .isEqualTo(
                        CalendarAdmission.until(at("2027-01-05T02:00:00Z"), Optional.of(at("2027-01-05T22:00:00Z"))));
        assertThat(t.changes(bound("nights"), at("2027-01-04T22:00:00Z"))).contains(at("2027-01-05T02:00:00Z"));
    }

    @Test
    void aFreezeBeatsTheWindow() {
        Timetable t = timetable(List.of(NIGHTS), FAIR);

        assertThat(t.admission(bound("nights"), at("2027-01-04T22:00:00Z")).until())
                .contains(at("2027-01-04T23:00:00Z"));
        assertThat(t.admission(bound("nights"), at("2027-01-04T23:00:00Z")))
                .isEqualTo(CalendarAdmission.closed(
                        CalendarAdmission.FROZEN,
                        "freeze fair of ann is in force until 2027-01-06T12:00:00Z: busy days",
                        Optional.of(at("2027-01-06T22:00:00Z"))));
    }

    @Test
    void aFreezeStopsWhatIsBoundToNothing() {
        Timetable t = timetable(List.of(), FAIR);

        assertThat(t.admission(FREE, MONDAY))
                .isEqualTo(
                        CalendarAdmission.until(at("2027-01-04T23:00:00Z"), Optional.of(at("2027-01-06T12:00:00Z"))));
        assertThat(t.admission(FREE, at("2027-01-05T00:00:00Z")).code()).isEqualTo(CalendarAdmission.FROZEN);
        assertThat(t.admission(FREE, at("2027-01-06T12:00:00Z"))).isEqualTo(CalendarAdmission.FREE);
    }

    @Test
    void aFreezeOfOthersStopsNothing() {
        Scope other = new Scope(new TreeSet<>(Set.of("files")), new TreeSet<>(), Set.of());
        Scope restarts = new Scope(new TreeSet<>(), new TreeSet<>(Set.of("restart")), Set.of());

        Timetable t = timetable(
                List.of(),
                freeze("files", "2027-01-01T00:00:00Z", "2027-02-01T00:00:00Z", other),
                freeze("restarts", "2027-01-01T00:00:00Z", "2027-02-01T00:00:00Z", restarts));

        assertThat(t.admission(FREE, MONDAY)).isEqualTo(CalendarAdmission.FREE);
    }

    @Test
    void whileAllIsHeldNothingBegins() {
        Calendar held = Calendar.empty().with(Optional.of(new GlobalPause("incident", "ann", MONDAY)));

        assertThat(new Timetable(held).admission(FREE, MONDAY))
                .isEqualTo(CalendarAdmission.closed(
                        CalendarAdmission.ALL_HELD, "ann paused all rollouts: incident", Optional.empty()));
        assertThat(new Timetable(held).changes(FREE, MONDAY)).isEmpty();
    }

    @Test
    void aWindowThatIsNoMoreIsSaid() {
        assertThat(timetable(List.of(NIGHTS)).admission(bound("days"), MONDAY).sentence())
                .contains("window days no longer exists");
        assertThat(timetable(List.of()).admission(bound(""), MONDAY).sentence()).contains("no window applies to");
        Window over = window("over", "2026-01-04T22:00", "FREQ=DAILY;COUNT=2", Duration.ofHours(1));
        assertThat(timetable(List.of(over)).admission(bound("over"), MONDAY).code())
                .isEqualTo(CalendarAdmission.NO_WINDOW);
    }

    @Test
    void aBrokenWindowStopsItsPlansOnly() {
        Window broken = window("broken", "2027-01-04T22:00", "FREQ=SOMETIMES", Duration.ofHours(1));
        Timetable t = timetable(List.of(NIGHTS, broken));

        assertThat(t.admission(bound("broken"), MONDAY).sentence()).startsWith("window broken is invalid: its rule");
        assertThat(t.admission(bound(""), MONDAY).next()).contains(at("2027-01-04T22:00:00Z"));
    }

    /** Each stretch in one opening, one after the other, none in a freeze; what touches nothing does not wait for a window. */
    @Test
    void aForecastKeepsToOpenings() {
        Duration longest = PlanSegment.of(FREE).stream()
                .map(PlanSegment::needs)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Window nights = window("nights", "2027-01-04T22:00", "FREQ=DAILY", longest.multipliedBy(2));
        Timetable t = timetable(List.of(nights), FAIR);
        Plan plan = bound("nights");

        Forecast forecast = t.forecast(plan, 0, MONDAY);

        assertThat(forecast.alarm()).isEmpty();
        assertThat(forecast.slots()).extracting(Forecast.Slot::stretch).isEqualTo(PlanSegment.of(plan));
        Instant before = MONDAY;
        for (Forecast.Slot slot : forecast.slots()) {
            assertThat(slot.from()).isAfterOrEqualTo(before);
            assertThat(slot.stretch().touches() && !covered(t, plan, slot)).isFalse();
            before = slot.to();
        }
        assertThat(forecast.slots()).anyMatch(slot -> slot.stretch().touches());
        assertThat(forecast.slots().get(0).from()).isEqualTo(MONDAY);
    }

    private static boolean covered(Timetable t, Plan plan, Forecast.Slot slot) {
        CalendarAdmission admission = t.admission(plan, slot.from());
        return admission.code().isEmpty()
                && !slot.to().isAfter(admission.until().orElse(Instant.MAX));
    }

    @Test
    void whatNeverFitsIsSaid() {
        Window minutes = window("nights", "2027-01-04T22:00", "FREQ=DAILY", Duration.ofMinutes(1));

        Forecast forecast = timetable(List.of(minutes)).forecast(bound("nights"), 0, MONDAY);

        assertThat(forecast.alarm()).contains("the longest upcoming opening is 1m");
        assertThat(forecast.slots()).noneMatch(slot -> slot.stretch().touches());
    }

    /** Any window, with freezes, minute by minute; and the answer stays as it is until the instant that is foretold. */
    @RepeatedTest(12)
    void anyWindowWithoutFreezes(RepetitionInfo run) {
        Random random = new Random(run.getCurrentRepetition());
        LocalDate end = LocalDate.of(2027, 2, 15);
        int minutes = 40 * 24 * 60;
        BitSet open = new BitSet();
        TreeMap<String, Window> windows = new TreeMap<>();
        for (int i = 0; i < 3; i++) {
            LocalDateTime start = LocalDateTime.of(2027, 1, 1 + random.nextInt(9), random.nextInt(24), 0);
            String rule = List.of("", "FREQ=WEEKLY", "FREQ=DAILY;INTERVAL=3", "FREQ=WEEKLY;BYDAY=MO,TH,SA")
                    .get(random.nextInt(4));
            Window w = window("w" + i, start.toString(), rule, Duration.ofHours(1 + random.nextInt(20)));
            windows.put(w.name(), w);
            List<LocalDateTime> starts =
                    rule.isEmpty() ? List.of(start) : Reckoning.starts(rule, start, end, ZoneOffset.UTC);
            open.or(Reckoning.open(starts, ZoneOffset.UTC, w.duration(), MONDAY, minutes));
        }
        TreeMap<String, Freeze> freezes = new TreeMap<>();
        for (int i = 0; i < 4; i++) {
            int from = random.nextInt(minutes);
            int to = Math.min(minutes, from + 1 + random.nextInt(2000));
            freezes.put(
                    "f" + i, freeze("f" + i, minute(from).toString(), minute(to).toString(), Scope.ALL));
            open.clear(from, to);
        }
        Timetable t = new Timetable(Calendar.empty().withWindows(windows).withFreezes(freezes));

        Plan plan = bound("");
        Instant now = MONDAY;
        while (now.isBefore(minute(minutes))) {
            CalendarAdmission said = t.admission(plan, now);
            Instant next = t.changes(plan, now).orElse(Instant.MAX);
            Instant until = next.isAfter(minute(minutes)) ? minute(minutes) : next;
            int from = (int) ChronoUnit.MINUTES.between(MONDAY, now);
            int to = (int) ChronoUnit.MINUTES.between(MONDAY, until);
            assertThat(next).isAfter(now);
            assertThat(open.get(from, to).cardinality())
                    .as("from %s to %s: %s", now, until, said)
                    .isEqualTo(said.open(now) ? to - from : 0);
            assertThat(t.admission(plan, next.minusNanos(1))).isEqualTo(said);
            now = next;
        }
    }

    private static Instant minute(int n) {
        return MONDAY.plus(n, ChronoUnit.MINUTES);
    }
}
