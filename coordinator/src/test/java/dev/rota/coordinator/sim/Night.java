package dev.rota.coordinator.sim;

import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * When a rollout may work, twice: as windows, by zone and rule, and as spans of time that nobody has to work out. The second is the truth
 * the first is held against. No zone here changes its clocks in the time a run takes.
 */
final class Night {
    private static final List<String> ZONES =
            List.of("UTC", "Europe/Berlin", "Asia/Kolkata", "America/St_Johns", "Pacific/Auckland");
    private static final int DAYS = 40;

    private final List<Window> windows = new ArrayList<>();
    private final List<Span> spans = new ArrayList<>();

    /** Half open. */
    record Span(Instant from, Instant to) {
        boolean covers(Instant t) {
            return !t.isBefore(from) && t.isBefore(to);
        }
    }

    /** One window or two, which may overlap; each opens at least every third day, for {@code least} or up to four times as long. */
    static Night random(Random random, Duration least) {
        Night night = new Night();
        for (int i = 0; i <= random.nextInt(2); i++) {
            long seconds = least.toSeconds() + random.nextInt(3 * (int) least.toSeconds());
            Instant first = Situation.T0.plusSeconds(random.nextInt(3 * 3600) - 600L);
            night.opens("w" + i, first, 1 + random.nextInt(3), Duration.ofSeconds(seconds), random);
        }
        return night;
    }

    /** A single window that opens then, for so long, and again every day. */
    static Night daily(Instant first, Duration length) {
        Night night = new Night();
        night.opens("w0", first, 1, length, new Random(1));
        return night;
    }

    private void opens(String name, Instant first, int everyDays, Duration length, Random random) {
        String zone = ZONES.get(random.nextInt(ZONES.size()));
        Instant once = first.plusSeconds(3600L * (5 + random.nextInt(5)));
        windows.add(new Window(
                name,
                zone,
                local(first, zone),
                "FREQ=DAILY;INTERVAL=" + everyDays,
                List.of(local(once, zone)),
                List.of(),
                length,
                Scope.ALL,
                "ann",
                Situation.T0));
        spans.add(new Span(once, once.plus(length)));
        for (int day = 0; day < DAYS; day += everyDays) {
            Instant from = first.plus(Duration.ofDays(day));
            spans.add(new Span(from, from.plus(length)));
        }
    }

    private static LocalDateTime local(Instant t, String zone) {
        return LocalDateTime.ofInstant(t, ZoneId.of(zone));
    }

    List<Window> windows() {
        return List.copyOf(windows);
    }

    /** Whether something may begin then. */
    boolean open(Calendar calendar, Plan plan, Instant t) {
        return calendar.globalPause().isEmpty()
                && calendar.freezes().values().stream().noneMatch(f -> f.stops(plan) && f.covers(t))
                && (plan.options().binding().isEmpty() || spans.stream().anyMatch(s -> s.covers(t)));
    }

    /** How long that will be so from an instant on at which it is; without a window at most a day. */
    Duration left(Calendar calendar, Plan plan, Instant t) {
        Instant end = t.plus(Duration.ofDays(1));
        return edges(calendar, t)
                .filter(e -> e.isBefore(end) && !open(calendar, plan, e))
                .min(Comparator.naturalOrder())
                .map(e -> Duration.between(t, e))
                .orElse(Duration.ofDays(1));
    }

    /** The next instant at which it may change. */
    Optional<Instant> nextEdge(Calendar calendar, Instant t) {
        return edges(calendar, t).min(Comparator.naturalOrder());
    }

    /** All of them. */
    Stream<Instant> edges(Calendar calendar, Instant after) {
        return Stream.concat(
                        spans.stream().flatMap(s -> Stream.of(s.from(), s.to())),
                        calendar.freezes().values().stream().flatMap((Freeze f) -> Stream.of(f.from(), f.to())))
                .filter(e -> e.isAfter(after));
    }
}
