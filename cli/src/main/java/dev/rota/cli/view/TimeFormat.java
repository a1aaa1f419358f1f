package dev.rota.cli.view;

import com.google.protobuf.Timestamp;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Units;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats timestamps: past events in UTC, as in logs, and scheduled times in both the reader's zone and UTC. */
public final class TimeFormat {
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ssX", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter FULL =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ssX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE yyyy-MM-dd ", Locale.ENGLISH);
    /** A timestamp in a coordinator's message, which has microsecond precision. */
    private static final Pattern EXACT =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)T(\\d\\d:\\d\\d:\\d\\d)(?:\\.\\d{1,9})?Z");

    private TimeFormat() {}

    public static Instant instant(Timestamp time) {
        return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
    }

    /** {@code 12:00:05Z}. */
    public static String clock(Instant time) {
        return CLOCK.format(time);
    }

    /** {@code 2026-03-01 12:00:05Z}. */
    public static String full(Timestamp time) {
        return FULL.format(instant(time));
    }

    /** {@code 2026-03-01 12:00:05Z (1m12s ago)}. */
    public static String withAge(Timestamp time, Page page) {
        return full(time) + " (" + age(time, page) + " ago)";
    }

    /** The time elapsed since the timestamp. */
    public static String age(Timestamp time, Page page) {
        return Units.elapsed(Duration.between(instant(time), page.now()));
    }

    /** How long something took, or has taken so far if {@code end} is unset. Empty if {@code start} is unset. */
    public static String took(Timestamp start, Timestamp end, Page page) {
        if (start.equals(Timestamp.getDefaultInstance())) {
            return "";
        }
        return end.equals(Timestamp.getDefaultInstance()) ? age(start, page) : Units.elapsed(between(start, end));
    }

    public static Duration between(Timestamp from, Timestamp to) {
        return Duration.between(instant(from), instant(to));
    }

    /** {@code Sun 2027-03-28 03:00+02:00 (01:00Z)}: the reader's time, followed by UTC if that differs. */
    public static String planned(Timestamp time, Page page) {
        return withUtc(instant(time).atZone(page.zone()).toOffsetDateTime());
    }

    /** {@code Sun 2027-03-28 03:00+02:00 (01:00Z), in 3h05m}; without the last part for a past time. */
    public static String ahead(Timestamp time, Page page) {
        Duration left = Duration.between(page.now(), instant(time));
        return planned(time, page) + (left.isNegative() ? "" : ", in " + Units.elapsed(left));
    }

    /** Like {@link #planned}, for a time with its own offset. */
    public static String withUtc(OffsetDateTime time) {
        if (time.getOffset().equals(ZoneOffset.UTC)) {
            return withOffset(time);
        }
        OffsetDateTime utc = time.withOffsetSameInstant(ZoneOffset.UTC);
        return withOffset(time) + " ("
                + (utc.toLocalDate().equals(time.toLocalDate()) ? "" : utc.toLocalDate() + " ")
                + clock(utc) + ")";
    }

    /** {@code Sun 2027-03-28 03:00+02:00}. */
    public static String withOffset(OffsetDateTime time) {
        return DAY.format(time) + clock(time);
    }

    /** {@code 03:00+02:00}, with seconds unless they are zero. */
    public static String clock(OffsetDateTime time) {
        return time.toLocalTime().truncatedTo(ChronoUnit.SECONDS)
                + time.getOffset().getId();
    }

    /** Shortens the timestamps in a coordinator's message about past events. */
    public static String readable(String sentence) {
        return EXACT.matcher(sentence).replaceAll("$1 $2Z");
    }

    /** Shows the timestamps in a message about scheduled events in the reader's zone and in UTC. */
    public static String readable(String sentence, Page page) {
        return EXACT.matcher(sentence).replaceAll(found -> {
            try {
                return withUtc(Instant.parse(found.group()).atZone(page.zone()).toOffsetDateTime());
            } catch (DateTimeParseException noTime) {
                return found.group();
            }
        });
    }
}
