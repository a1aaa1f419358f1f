package dev.rota.coordinator.codec;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the journal may say about the calendar. */
final class CalendarSamples {
    private static final Instant AT = Instant.parse("2026-01-05T22:00:00.123456Z");
    private static final Scope SOME =
            new Scope(new TreeSet<>(Set.of("chat", "shop")), new TreeSet<>(Set.of("reload")), Set.of(Mode.SOFT));

    private CalendarSamples() {}

    static Window window() {
        return new Window(
                "sunday",
                "Europe/Berlin",
                LocalDateTime.parse("2026-01-04T02:00"),
                "FREQ=WEEKLY;BYDAY=SU",
                List.of(LocalDateTime.parse("2026-01-06T03:30:15")),
                List.of(LocalDateTime.parse("2026-04-05T02:00")),
                Duration.ofHours(4),
                SOME,
                "ann",
                AT);
    }

    private static Window plain() {
        return new Window(
                "once",
                "UTC",
                LocalDateTime.parse("2026-02-28T22:00"),
                "",
                List.of(),
                List.of(),
                Duration.ofMinutes(90),
                Scope.ALL,
                "ben",
                AT);
    }

    static Freeze freeze() {
        return new Freeze("incident", AT, AT.plus(Duration.ofDays(2)), SOME, "4711", "ann", AT);
    }

    static CalendarAdmission open() {
        return CalendarAdmission.until(AT.plusSeconds(3600), Optional.of(AT.plusSeconds(90_000)));
    }

    static CalendarAdmission closed() {
        return CalendarAdmission.closed(CalendarAdmission.OUTSIDE_WINDOW, "window sunday is closed", Optional.empty());
    }

    static Calendar calendar() {
        return new Calendar(
                new TreeMap<>(Map.of("once", plain(), "sunday", window())),
                new TreeMap<>(Map.of("incident", freeze())),
                Optional.of(new GlobalPause("fire", "ben", AT)));
    }

    /** The plan, carried out in a window. */
    static Plan bound(Plan p) {
        WindowBinding binding = new WindowBinding(
                "sunday",
                AtClose.ROLLBACK,
                new TreeMap<>(Map.of(Phase.STOP, Duration.ofSeconds(9), Phase.VERIFY, Duration.ofMillis(4500))));
        return p.with(p.options().with(binding)).withId("c".repeat(64));
    }

    static Map<String, Entry> entries() {
        Map<String, Entry> all = new LinkedHashMap<>();
        all.put("window-added", new Entry.WindowAdded("q1", window()));
        all.put("window-added-plain", new Entry.WindowAdded("q1", plain()));
        all.put("window-removed", new Entry.WindowRemoved("q2", "sunday", "ann", AT));
        all.put("freeze-added", new Entry.FreezeAdded("q3", freeze()));
        all.put("freeze-removed", new Entry.FreezeRemoved("q4", "incident", "ann", AT));
        all.put("all-held", new Entry.AllHeld("q5", new GlobalPause("fire", "ben", AT)));
        all.put("all-released", new Entry.AllReleased("q6", "ben", AT));
        all.put("start-bound", new Entry.RolloutStarted("q7", "r1", "p1", "ann", AT, List.of(), open()));
        all.put("admitted", new Entry.RolloutChanged("", "r1", 17, new Event.Admitted(open(), AT)));
        all.put("admitted-closed", new Entry.RolloutChanged("", "r1", 17, new Event.Admitted(closed(), AT)));
        all.put(
                "admitted-free",
                new Entry.RolloutChanged("", "r1", 17, new Event.Admitted(CalendarAdmission.FREE, AT)));
        return all;
    }
}
