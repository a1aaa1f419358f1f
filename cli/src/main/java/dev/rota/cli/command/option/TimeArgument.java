package dev.rota.cli.command.option;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import picocli.CommandLine.ITypeConverter;

/**
 * A time given on the command line. It can denote several instants: a whole day, or a local time repeated when daylight
 * saving ends.
 */
public sealed interface TimeArgument {
    /** The earliest instant that it denotes. */
    Instant first(Instant now, ZoneId zone);

    /** The end of the period that it denotes. */
    Instant end(Instant now, ZoneId zone);

    /** Whether it is relative to the current time. */
    default boolean relative() {
        return false;
    }

    /** {@code now}, {@code +2h}. */
    record Ahead(Duration by) implements TimeArgument {
        @Override
        public Instant first(Instant now, ZoneId zone) {
            return now.plus(by);
        }

        @Override
        public Instant end(Instant now, ZoneId zone) {
            return now.plus(by);
        }

        @Override
        public boolean relative() {
            return true;
        }
    }

    /** {@code 2026-12-24}. */
    record Day(LocalDate date) implements TimeArgument {
        @Override
        public Instant first(Instant now, ZoneId zone) {
            return date.atStartOfDay(zone).toInstant();
        }

        @Override
        public Instant end(Instant now, ZoneId zone) {
            return date.plusDays(1).atStartOfDay(zone).toInstant();
        }
    }

    /** {@code 2026-12-24T18:00}. */
    record Local(LocalDateTime time) implements TimeArgument {
        @Override
        public Instant first(Instant now, ZoneId zone) {
            return time.atZone(zone).withEarlierOffsetAtOverlap().toInstant();
        }

        @Override
        public Instant end(Instant now, ZoneId zone) {
            return time.atZone(zone).withLaterOffsetAtOverlap().toInstant();
        }
    }

    /** {@code 2026-12-24T18:00+01:00}. */
    record Exact(Instant time) implements TimeArgument {
        @Override
        public Instant first(Instant now, ZoneId zone) {
            return time;
        }

        @Override
        public Instant end(Instant now, ZoneId zone) {
            return time;
        }
    }

    /** Parses all of these forms; a space may replace the T. */
    final class Converter implements ITypeConverter<TimeArgument> {
        @Override
        public TimeArgument convert(String text) {
            if (text.equals("now")) {
                return new Ahead(Duration.ZERO);
            }
            if (text.startsWith("+")) {
                return new Ahead(new LengthConverter().convert(text.substring(1)));
            }
            String iso = DateParser.iso(text);
            try {
                if (iso.length() == "2026-12-24".length()) {
                    return new Day(LocalDate.parse(iso));
                }
                boolean offset =
                        iso.endsWith("Z") || iso.lastIndexOf('+') > 0 || iso.lastIndexOf('-') > iso.indexOf('T');
                return offset ? new Exact(OffsetDateTime.parse(iso).toInstant()) : new Local(LocalDateTime.parse(iso));
            } catch (DateTimeParseException e) {
                throw DateParser.wrong(
                        text, e, "a time such as 2026-12-24, 2026-12-24T18:00, 2026-12-24T18:00+01:00, now or +2h");
            }
        }
    }
}
