package dev.rota.bench;

import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/** Working out when windows open, beside bare conversion of as many local times. */
final class Windows implements Benchmark {
    private static final int WINDOWS = 100;
    private static final int OPENINGS = 1000;
    private static final int AIM_MS = 100;
    private static final List<String> ZONES =
            List.of("Europe/Berlin", "America/New_York", "Asia/Tokyo", "Etc/UTC", "Australia/Sydney", "Asia/Kolkata");
    private static final List<String> RULES = List.of(
            "FREQ=WEEKLY;BYDAY=SU",
            "FREQ=DAILY",
            "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH",
            "FREQ=WEEKLY;INTERVAL=2;BYDAY=SA",
            "FREQ=DAILY;BYHOUR=0,6,12,18",
            "FREQ=MONTHLY;BYDAY=2TU",
            "FREQ=MONTHLY;BYDAY=-1FR",
            "FREQ=MONTHLY;BYMONTHDAY=-1",
            "FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1",
            "FREQ=YEARLY;BYMONTH=3,9;BYDAY=1SA");

    @Override
    public String name() {
        return "windows";
    }

    @Override
    public void run(Ground ground) throws Exception {
        List<Window> windows = new ArrayList<>();
        for (int i = 0; i < WINDOWS; i++) {
            windows.add(window(i));
        }
        double first = openings(windows);
        // What a coordinator that has run for a while takes: its code is compiled.
        double warm = Rates.best(() -> openings(windows));
        double best = Math.max(warm, Rates.best(() -> openings(windows)));
        double bare = Rates.best(Windows::conversions);
        Rates.print("openings of windows worked out a second", best, bare);
        System.out.printf(
                Locale.ROOT,
                "%-50s best %5.0f  in a process that has just begun %5.0f  (aim: %d)%n",
                "next " + OPENINGS + " openings of each of " + WINDOWS + " windows, ms",
                milliseconds(best),
                milliseconds(first),
                AIM_MS);
    }

    private static double milliseconds(double rate) {
        return Duration.ofSeconds(1).toMillis() * WINDOWS * OPENINGS / rate;
    }

    private static Window window(int i) {
        return new Window(
                "w" + i,
                ZONES.get(i % ZONES.size()),
                LocalDateTime.of(2020 + i % 7, 1 + i % 12, 1, i % 24, 0),
                RULES.get(i % RULES.size()),
                List.of(),
                List.of(),
                Duration.ofHours(1 + i % 4),
                Scope.ALL,
                "",
                Instant.EPOCH);
    }

    private static double openings(List<Window> windows) {
        Instant from = Instant.parse("2027-01-01T00:00:00Z");
        long start = System.nanoTime();
        int found = 0;
        for (Window w : windows) {
            Iterator<Opening> next = Openings.after(w, from);
            for (int i = 0; i < OPENINGS && next.hasNext(); i++) {
                found += next.next().from().isAfter(from) ? 1 : 0;
            }
        }
        return Rates.perSecond(found, start);
    }

    private static double conversions() {
        LocalDateTime first = LocalDateTime.of(2027, 1, 1, 2, 0);
        long start = System.nanoTime();
        int found = 0;
        for (int i = 0; i < WINDOWS; i++) {
            ZoneId zone = ZoneId.of(ZONES.get(i % ZONES.size()));
            for (int day = 0; day < OPENINGS; day++) {
                found += first.plusDays(day).atZone(zone).toInstant().isAfter(Instant.EPOCH) ? 1 : 0;
            }
        }
        return Rates.perSecond(found, start);
    }
}
