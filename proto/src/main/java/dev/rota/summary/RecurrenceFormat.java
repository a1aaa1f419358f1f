package dev.rota.summary;

import dev.rota.wire.operator.v1.Window;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.time.format.TextStyle;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes common recurrence rules in words and prints others verbatim. */
public final class RecurrenceFormat {
    private static final Set<String> KNOWN =
            Set.of("FREQ", "INTERVAL", "BYDAY", "BYMONTHDAY", "UNTIL", "COUNT", "WKST");
    private static final Map<String, String> UNITS = Map.of("DAILY", "day", "WEEKLY", "week", "MONTHLY", "month");
    private static final List<String> PLACES = List.of("last", "", "first", "second", "third", "fourth", "fifth");
    private static final Pattern DAY = Pattern.compile("([+-]?\\d)?(MO|TU|WE|TH|FR|SA|SU)");
    private static final Pattern DATE = Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d).*");

    private RecurrenceFormat() {}

    /** {@code every week on Sun at 02:00, until 2027-12-31}. */
    public static String of(Window window) {
        String start = window.getStart();
        String day = start.length() < 10 ? start : start.substring(0, 10);
        String time = start.length() < 16 ? "" : " at " + start.substring(11);
        if (window.getRule().isEmpty()) {
            return window.getDatesCount() == 0
                    ? "once, on " + day + time
                    : window.getDatesCount() + 1 + " times, first on " + day + time;
        }
        return common(window.getRule(), day, time).orElse(window.getRule())
                + (window.getDatesCount() == 0 ? "" : ", and on " + window.getDatesCount() + " more dates");
    }

    private static Optional<String> common(String rule, String start, String time) {
        Map<String, String> parts = new TreeMap<>();
        for (String part : rule.toUpperCase(Locale.ROOT).split(";", -1)) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                parts.put(part.substring(0, equals), part.substring(equals + 1));
            }
        }
        String unit = UNITS.get(parts.getOrDefault("FREQ", ""));
        if (unit == null || !KNOWN.containsAll(parts.keySet())) {
            return Optional.empty();
        }
        String interval = parts.getOrDefault("INTERVAL", "1");
        String every = interval.equals("1") ? "every " + unit : "every " + interval + " " + unit + "s";
        return on(parts, unit, start).map(on -> every + on + time + end(parts));
    }

    /** Describes the days within the rule's unit; empty if they cannot be put in words. */
    private static Optional<String> on(Map<String, String> parts, String unit, String start) {
        boolean weekdays = parts.containsKey("BYDAY");
        boolean dates = parts.containsKey("BYMONTHDAY");
        if (unit.equals("day")) {
            return weekdays || dates ? Optional.empty() : Optional.of("");
        }
        if (dates && (weekdays || unit.equals("week"))) {
            return Optional.empty();
        }
        if (weekdays) {
            return each(parts.getOrDefault("BYDAY", ""), day -> weekday(day, unit));
        }
        if (dates) {
            return each(parts.getOrDefault("BYMONTHDAY", ""), day -> Optional.of(dayOfMonth(day)));
        }
        try {
            LocalDate first = LocalDate.parse(start);
            return Optional.of(" on "
                    + (unit.equals("week") ? name(first.getDayOfWeek()) : dayOfMonth("" + first.getDayOfMonth())));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static String dayOfMonth(String day) {
        boolean sometimesAbsent = Set.of("29", "30", "31").contains(day);
        return day.equals("-1") ? "the last day" : "day " + day + (sometimesAbsent ? " (not in shorter months)" : "");
    }

    private static Optional<String> each(String list, Function<String, Optional<String>> words) {
        List<Optional<String>> days =
                Arrays.stream(list.split(",", -1)).map(words).toList();
        return days.stream().allMatch(Optional::isPresent)
                ? Optional.of(" on " + days.stream().map(Optional::get).collect(Collectors.joining(", ")))
                : Optional.empty();
    }

    /** {@code Sun} for a weekly rule, {@code the second Tue} for a monthly one. */
    private static Optional<String> weekday(String text, String unit) {
        Matcher parts = DAY.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = Arrays.stream(DayOfWeek.values())
                .filter(day -> day.name().startsWith(parts.group(2)))
                .map(RecurrenceFormat::name)
                .findFirst()
                .orElse(parts.group(2));
        int place = parts.group(1) == null ? 0 : Integer.parseInt(parts.group(1));
        boolean month = unit.equals("month");
        if (place < -1 || place > 5 || (place != 0 && !month)) {
            return Optional.empty();
        }
        return Optional.of(place == 0 ? (month ? "each " : "") + name : "the " + PLACES.get(place + 1) + " " + name);
    }

    private static String end(Map<String, String> parts) {
        Matcher until = DATE.matcher(parts.getOrDefault("UNTIL", ""));
        return (until.matches() ? ", until " + until.group(1) + "-" + until.group(2) + "-" + until.group(3) : "")
                + (parts.containsKey("COUNT") ? ", " + parts.get("COUNT") + " times" : "");
    }

    private static String name(DayOfWeek day) {
        return day.getDisplayName(TextStyle.SHORT, Locale.ENGLISH);
    }
}
