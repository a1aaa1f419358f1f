package dev.rota.cli.command.calendar;

import dev.rota.cli.command.option.MonthDay;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Options that set a window's recurrence, by common keywords or an RFC 5545 rule. */
final class RecurrenceOptions {
    /** Every day of the month recurs within this many days. */
    private static final int TWO_MONTHS = 62;

    private static final int MOST = 1000;

    @ArgGroup
    @Nullable How how;

    static final class How {
        @Option(names = "--daily", description = "Every day.")
        boolean daily;

        @Option(
                names = "--weekly",
                paramLabel = "DAY",
                split = ",",
                converter = MonthDay.Weekday.class,
                description = "Every week on these days, such as sun or sat,sun.")
        List<DayOfWeek> weekly = List.of();

        @Option(
                names = "--monthly",
                paramLabel = "DAY",
                split = ",",
                converter = MonthDay.Converter.class,
                description =
                        "Every month on these days, such as 'second tue', 'last fri', 15 or 'last day'. Days that a month lacks are skipped.")
        List<MonthDay> monthly = List.of();

        @Option(
                names = "--rule",
                paramLabel = "RRULE",
                description = "An RFC 5545 recurrence rule, such as FREQ=WEEKLY;INTERVAL=2;BYDAY=SU.")
        String rule = "";

        boolean is(LocalDate day) {
            boolean ofWeek = weekly.isEmpty() || weekly.contains(day.getDayOfWeek());
            boolean ofMonth = monthly.isEmpty() || monthly.stream().anyMatch(m -> m.is(day));
            return ofWeek && ofMonth;
        }
    }

    @Option(
            names = "--every",
            paramLabel = "N",
            description = "With --daily, --weekly or --monthly: every Nth day, week or month. Default: 1.")
    int every = 1;

    @Option(
            names = "--until",
            paramLabel = "YYYY-MM-DD",
            description = "With --daily, --weekly or --monthly: the last day on which it opens. Default: no end.")
    @Nullable LocalDate until;

    /** Whether the recurrence is given by keywords rather than a rule, so that its first day can be computed. */
    boolean common() {
        return how != null && how.rule.isEmpty();
    }

    /** The first usage error, or an empty string. */
    String problem() {
        if (!common()) {
            return every != 1 || until != null
                    ? "--every and --until require --daily, --weekly or --monthly; in a --rule, use INTERVAL and UNTIL"
                    : "";
        }
        if (every < 1 || every > MOST) {
            return "--every must be from 1 to " + MOST + ", not " + every;
        }
        List<MonthDay> monthly = how == null ? List.of() : how.monthly;
        long weekdays =
                monthly.stream().filter(day -> day.weekday().isPresent()).count();
        return weekdays > 0 && weekdays < monthly.size()
                ? "--monthly takes either weekdays such as 'second tue' or days such as 15, not both in one window"
                : "";
    }

    /** The first day on or after {@code from} that matches the recurrence. */
    LocalDate first(LocalDate from) {
        Predicate<LocalDate> fits = day -> how == null || how.is(day);
        return from.datesUntil(from.plusDays(TWO_MONTHS))
                .filter(fits)
                .findFirst()
                .orElse(from);
    }

    /** The RFC 5545 rule; empty if the window does not recur. */
    String rule() {
        if (how == null) {
            return "";
        }
        if (!how.rule.isEmpty()) {
            String rule = how.rule.strip();
            return rule.toUpperCase(Locale.ROOT).startsWith("RRULE:") ? rule.substring("RRULE:".length()) : rule;
        }
        return frequency(how)
                + (every == 1 ? "" : ";INTERVAL=" + every)
                + (until == null ? "" : ";UNTIL=" + until.format(DateTimeFormatter.BASIC_ISO_DATE) + "T235959");
    }

    private static String frequency(How how) {
        if (!how.weekly.isEmpty()) {
            return "FREQ=WEEKLY;BYDAY="
                    + how.weekly.stream()
                            .distinct()
                            .sorted()
                            .map(MonthDay::word)
                            .collect(Collectors.joining(","));
        }
        if (!how.monthly.isEmpty()) {
            boolean weekdays = how.monthly.get(0).weekday().isPresent();
            return "FREQ=MONTHLY;" + (weekdays ? "BYDAY=" : "BYMONTHDAY=")
                    + how.monthly.stream().map(MonthDay::word).distinct().collect(Collectors.joining(","));
        }
        return "FREQ=DAILY";
    }
}
