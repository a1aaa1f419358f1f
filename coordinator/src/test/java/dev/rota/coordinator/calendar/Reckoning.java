package dev.rota.coordinator.calendar;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * When a rule begins, and when a window is open, worked out a second time and as plainly as can be: every day is asked whether the rule
 * means it, and every minute what the clocks on the wall show.
 */
final class Reckoning {
    private static final List<String> DAYS = List.of("MO", "TU", "WE", "TH", "FR", "SA", "SU");
    private static final int DAY_MINUTES = 24 * 60;
    /** Clocks have been changed at no other minutes since 1972. */
    private static final int QUARTER = 15;
    /** Longer than any duration. */
    private static final int BEFORE = 40 * DAY_MINUTES;

    private final Map<String, String> parts;
    private final LocalDateTime start;
    private final String frequency;
    private final DayOfWeek weekBegins;

    private Reckoning(String rule, LocalDateTime start) {
        this.parts = Arrays.stream(rule.split(";"))
                .map(p -> p.split("="))
                .collect(Collectors.toMap(p -> p[0], p -> p[1], (a, b) -> b, TreeMap::new));
        this.start = start;
        this.frequency = parts.getOrDefault("FREQ", "");
        this.weekBegins = day(parts.getOrDefault("WKST", "MO"));
    }

    /** What a rule means, from its start up to a day that does not count. */
    static List<LocalDateTime> starts(String rule, LocalDateTime start, LocalDate end, ZoneId zone) {
        return new Reckoning(rule, start).starts(end, zone);
    }

    private List<LocalDateTime> starts(LocalDate end, ZoneId zone) {
        int count = Integer.parseInt(parts.getOrDefault("COUNT", "2000000000"));
        int interval = Integer.parseInt(parts.getOrDefault("INTERVAL", "1"));
        List<LocalDateTime> all = new ArrayList<>();
        List<LocalDateTime> period = new ArrayList<>();
        long current = 0;
        for (LocalDate d = start.toLocalDate().minusYears(1); d.isBefore(end.plusYears(1)); d = d.plusDays(1)) {
            long number = period(d) - period(start.toLocalDate());
            if (number != current) {
                all.addAll(chosen(period));
                period.clear();
                current = number;
            }
            if (number >= 0 && number % interval == 0 && means(d)) {
                for (int hour : numbers("BYHOUR", start.getHour())) {
                    for (int minute : numbers("BYMINUTE", start.getMinute())) {
                        period.add(d.atTime(LocalTime.of(hour, minute, start.getSecond())));
                    }
                }
            }
        }
        return all.stream()
                .filter(s -> !s.isBefore(start))
                .limit(count)
                .filter(s -> inTime(s, zone))
                .filter(s -> s.toLocalDate().isBefore(end))
                .toList();
    }

    private List<LocalDateTime> chosen(List<LocalDateTime> period) {
        if (!parts.containsKey("BYSETPOS")) {
            return List.copyOf(period);
        }
        List<LocalDateTime> chosen = new ArrayList<>();
        for (int i = 0; i < period.size(); i++) {
            if (has("BYSETPOS", i + 1, period.size())) {
                chosen.add(period.get(i));
            }
        }
        return chosen;
    }

    private boolean inTime(LocalDateTime s, ZoneId zone) {
        String until = parts.get("UNTIL");
        if (until == null) {
            return true;
        }
        LocalDate day = LocalDate.of(number(until, 0, 4), number(until, 4, 6), number(until, 6, 8));
        if (until.length() == 8) {
            return !s.toLocalDate().isAfter(day);
        }
        LocalDateTime last = day.atTime(number(until, 9, 11), number(until, 11, 13), number(until, 13, 15));
        return until.endsWith("Z")
                ? !s.atZone(zone).toInstant().isAfter(last.toInstant(ZoneOffset.UTC))
                : !s.isAfter(last);
    }

    private static int number(String text, int from, int to) {
        return Integer.parseInt(text.substring(from, to));
    }

    private long period(LocalDate d) {
        return switch (frequency) {
            case "DAILY" -> d.toEpochDay();
            case "WEEKLY" -> Math.floorDiv(d.toEpochDay() + 4 - weekBegins.getValue(), 7L);
            case "MONTHLY" -> d.getYear() * 12L + d.getMonthValue();
            case "YEARLY" -> d.getYear();
            default -> throw new IllegalArgumentException(frequency);
        };
    }

    private boolean means(LocalDate d) {
        boolean named = false;
        if (parts.containsKey("BYMONTH") && !has("BYMONTH", d.getMonthValue(), 12)) {
            return false;
        }
        if (parts.containsKey("BYYEARDAY")) {
            named = true;
            if (!has("BYYEARDAY", d.getDayOfYear(), d.lengthOfYear())) {
                return false;
            }
        }
        if (parts.containsKey("BYMONTHDAY")) {
            named = true;
            if (!has("BYMONTHDAY", d.getDayOfMonth(), d.lengthOfMonth())) {
                return false;
            }
        }
        if (parts.containsKey("BYDAY")) {
            named = true;
            if (Arrays.stream(parts.get("BYDAY").split(",")).noneMatch(name -> weekday(name, d))) {
                return false;
            }
        }
        return named || likeTheStart(d);
    }

    /** What the rule leaves open is as it is at the start. */
    private boolean likeTheStart(LocalDate d) {
        return switch (frequency) {
            case "DAILY" -> true;
            case "WEEKLY" -> d.getDayOfWeek() == start.getDayOfWeek();
            case "MONTHLY" -> d.getDayOfMonth() == start.getDayOfMonth();
            default ->
                d.getDayOfMonth() == start.getDayOfMonth()
                        && (parts.containsKey("BYMONTH") || d.getMonth() == start.getMonth());
        };
    }

    private boolean weekday(String name, LocalDate d) {
        if (d.getDayOfWeek() != day(name.substring(name.length() - 2))) {
            return false;
        }
        String place = name.substring(0, name.length() - 2);
        if (place.isEmpty()) {
            return true;
        }
        boolean ofYear = frequency.equals("YEARLY") && !parts.containsKey("BYMONTH");
        int at = ofYear ? d.getDayOfYear() : d.getDayOfMonth();
        int length = ofYear ? d.lengthOfYear() : d.lengthOfMonth();
        int wanted = Integer.parseInt(place);
        return wanted > 0 ? (at - 1) / 7 + 1 == wanted : (length - at) / 7 + 1 == -wanted;
    }

    private static DayOfWeek day(String name) {
        return DayOfWeek.of(DAYS.indexOf(name) + 1);
    }

    private boolean has(String part, int number, int of) {
        IntPredicate same = wanted -> wanted == number || wanted == number - of - 1;
        return Arrays.stream(numbers(part, 0)).anyMatch(same);
    }

    private int[] numbers(String part, int otherwise) {
        return parts.containsKey(part)
                ? Arrays.stream(parts.get(part).split(","))
                        .mapToInt(Integer::parseInt)
                        .sorted()
                        .distinct()
                        .toArray()
                : new int[] {otherwise};
    }

    /** The minutes after {@code from} in which a window is open that begins at these local times. */
    static BitSet open(Collection<LocalDateTime> starts, ZoneId zone, Duration duration, Instant from, int minutes) {
        ZoneRules rules = zone.getRules();
        long first = from.getEpochSecond() / 60 - BEFORE;
        BitSet wanted = new BitSet();
        for (LocalDateTime s : starts) {
            long minute = s.toEpochSecond(ZoneOffset.UTC) / 60 - first + DAY_MINUTES;
            if (minute >= 0) {
                wanted.set((int) minute);
            }
        }
        BitSet late = new BitSet();
        BitSet open = new BitSet();
        int offset = 0;
        int shown = Integer.MIN_VALUE;
        long closes = 0;
        for (int t = 0; t < BEFORE + minutes; t++) {
            if ((first + t) % QUARTER == 0 || t == 0) {
                offset =
                        rules.getOffset(Instant.ofEpochSecond((first + t) * 60)).getTotalSeconds() / 60;
            }
            int clock = t + offset + DAY_MINUTES;
            for (int skipped = shown + 1; shown != Integer.MIN_VALUE && skipped < clock; skipped++) {
                late.set(t + skipped - shown - 1, wanted.get(skipped) || late.get(t + skipped - shown - 1));
            }
            boolean begins = late.get(t) || (clock > shown && wanted.get(clock));
            shown = Math.max(shown, clock);
            closes = begins ? t + duration.toMinutes() : closes;
            if (t >= BEFORE && t < closes) {
                open.set(t - BEFORE);
            }
        }
        return open;
    }
}
