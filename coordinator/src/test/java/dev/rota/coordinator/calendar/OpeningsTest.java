package dev.rota.coordinator.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** When windows are open, by a table, and minute by minute for two years as a second reckoning has it. */
class OpeningsTest {
    private static final int YEARS = 2;
    private static final List<String> ZONES = List.of(
            "Europe/Berlin",
            "America/New_York",
            "Australia/Lord_Howe",
            "Antarctica/Troll",
            "Asia/Beirut",
            "Africa/Casablanca",
            "Asia/Kathmandu",
            "Pacific/Chatham",
            "Etc/UTC");

    @ParameterizedTest
    @MethodSource("dev.rota.coordinator.calendar.OpeningCase#all")
    void opensAsTheTableSays(OpeningCase c) {
        Iterator<Opening> all = Openings.after(c.window(), c.from());
        List<Opening> found = new ArrayList<>();
        while (found.size() < c.next().size() && all.hasNext()) {
            found.add(all.next());
        }

        assertThat(found).isEqualTo(c.next());
        assertThat(c.last() && all.hasNext()).isFalse();
        assertThat(Openings.problem(c.window())).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.rota.coordinator.calendar.OpeningCase#all")
    void isOpenInTheSameMinutesAsByTheSecondReckoning(OpeningCase c) {
        compare(c.window(), c.window().start().toLocalDate());
    }

    @RepeatedTest(40)
    void isOpenInTheSameMinutesWhateverTheRule(RepetitionInfo run) {
        Random random = new Random(run.getCurrentRepetition());
        LocalDateTime start =
                LocalDate.of(2026, 12, 1).plusDays(random.nextInt(400)).atTime(random.nextInt(24), random.nextInt(60));
        String rule = new RandomRules(random).next();
        List<LocalDateTime> starts =
                Reckoning.starts(rule, start, start.toLocalDate().plusYears(1), ZoneOffset.UTC);
        List<LocalDateTime> except =
                starts.stream().filter(s -> random.nextInt(8) == 0).toList();
        Window window = new Window(
                "w",
                ZONES.get(random.nextInt(ZONES.size())),
                start,
                rule,
                List.of(start.plusDays(random.nextInt(400)), start.plusMinutes(random.nextInt(1000))),
                except,
                Duration.ofMinutes(1 + random.nextInt(random.nextBoolean() ? 120 : 3000)),
                Scope.ALL,
                "ann",
                Instant.EPOCH);

        compare(window, LocalDate.of(2027, 1, 1));
    }

    /** All minutes, and that openings begin and end with one; then that one may look from anywhere. */
    private static void compare(Window w, LocalDate day) {
        Instant from = day.atStartOfDay(ZoneOffset.UTC).toInstant();
        Instant to = day.plusYears(YEARS).atStartOfDay(ZoneOffset.UTC).toInstant();
        List<Opening> all = new ArrayList<>();
        Iterator<Opening> each = Openings.after(w, from);
        for (Opening o = next(each); o.from().isBefore(to); o = next(each)) {
            all.add(o);
        }

        assertThat(minutes(all, from, to)).as(w.toString()).isEqualTo(reckoned(w, from, to));
        assertThat(all).allMatch(o -> o.covers(o.from()) && !o.covers(o.from().minusNanos(1)));
        assertThat(all).allMatch(o -> o.covers(o.to().minusNanos(1)) && !o.covers(o.to()));
        for (int i = 1; i < all.size(); i++) {
            assertThat(all.get(i).from()).isAfter(all.get(i - 1).to());
        }
        for (int i = 0; i < all.size(); i += 1 + all.size() / 7) {
            Opening o = all.get(i);
            for (Instant t : List.of(o.from(), o.to().minusNanos(1))) {
                assertThat(Openings.after(w, t).next()).as("from %s", t).isEqualTo(o);
            }
            assertThat(next(Openings.after(w, o.to())).from()).isAfter(o.to());
        }
    }

    private static Opening next(Iterator<Opening> all) {
        return all.hasNext() ? all.next() : new Opening(Instant.MAX, Instant.MAX);
    }

    private static BitSet minutes(List<Opening> all, Instant from, Instant to) {
        BitSet open = new BitSet();
        for (Opening o : all) {
            assertThat(o.from().getEpochSecond() % 60 + o.to().getEpochSecond() % 60)
                    .isZero();
            Instant begins = o.from().isBefore(from) ? from : o.from();
            Instant ends = o.to().isAfter(to) ? to : o.to();
            open.set((int) ChronoUnit.MINUTES.between(from, begins), (int) ChronoUnit.MINUTES.between(from, ends));
        }
        return open;
    }

    private static BitSet reckoned(Window w, Instant from, Instant to) {
        ZoneId zone = ZoneId.of(w.zone());
        TreeSet<LocalDateTime> starts = new TreeSet<>(w.dates());
        if (w.rule().isEmpty()) {
            starts.add(w.start());
        } else {
            starts.addAll(Reckoning.starts(
                    w.rule(), w.start(), LocalDate.ofInstant(to, zone).plusDays(2), zone));
        }
        w.except().forEach(starts::remove);
        return Reckoning.open(starts, zone, w.duration(), from, (int) ChronoUnit.MINUTES.between(from, to));
    }
}
