package dev.rota.cli.command.option;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The day of the month in a monthly recurrence.
 *
 * @param place the position among the month's days, or among its occurrences of the weekday, from 1; -1 for the last
 * @param weekday empty for any weekday
 */
public record MonthDay(int place, Optional<DayOfWeek> weekday) {
    private static final List<String> PLACES = List.of("first", "second", "third", "fourth");
    private static final int LAST = -1;

    /** Whether the date is this day of its month. */
    public boolean is(LocalDate date) {
        if (weekday.isPresent()) {
            return date.equals(date.with(TemporalAdjusters.dayOfWeekInMonth(place, weekday.get())));
        }
        return date.getDayOfMonth() == (place == LAST ? date.lengthOfMonth() : place);
    }

    /** The RFC 5545 form: {@code 2TU}, {@code 15}, {@code -1}. */
    public String word() {
        return place + weekday.map(MonthDay::word).orElse("");
    }

    /** The RFC 5545 form, such as {@code SU}. */
    public static String word(DayOfWeek day) {
        return day.name().substring(0, 2);
    }

    /** Reads {@code sun}, {@code Sunday}, {@code su}. */
    public static final class Weekday implements ITypeConverter<DayOfWeek> {
        @Override
        public DayOfWeek convert(String text) {
            return weekday(text)
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + text + "' is not a day of the week: mon, tue, wed, thu, fri, sat or sun"));
        }

        private static Optional<DayOfWeek> weekday(String text) {
            String name = text.strip().toUpperCase(Locale.ROOT);
            return Arrays.stream(DayOfWeek.values())
                    .filter(day -> name.length() >= 2 && day.name().startsWith(name))
                    .findFirst();
        }
    }

    /** Reads {@code second tue}, {@code last fri}, {@code 15} and {@code last day}. */
    public static final class Converter implements ITypeConverter<MonthDay> {
        @Override
        public MonthDay convert(String text) {
            String[] words = text.strip().toLowerCase(Locale.ROOT).split("\\s+", -1);
            if (words.length == 1 && words[0].matches("[1-9]|[12]\\d|3[01]")) {
                return new MonthDay(Integer.parseInt(words[0]), Optional.empty());
            }
            int place = words[0].equals("last") ? LAST : PLACES.indexOf(words[0]) + 1;
            if (words.length != 2 || place == 0) {
                throw wrong(text);
            }
            if (words[1].equals("day") && place == LAST) {
                return new MonthDay(LAST, Optional.empty());
            }
            return new MonthDay(place, Optional.of(Weekday.weekday(words[1]).orElseThrow(() -> wrong(text))));
        }

        private static TypeConversionException wrong(String text) {
            return new TypeConversionException(
                    "'" + text
                            + "' is not a day of the month such as 'second tue', 'last fri', 15 or 'last day'; use --rule for other patterns");
        }
    }
}
