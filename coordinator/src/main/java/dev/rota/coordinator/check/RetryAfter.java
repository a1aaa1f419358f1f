package dev.rota.coordinator.check;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the header {@code Retry-After}: seconds, or a date in one of the three formats of RFC 9110, 5.6.7. */
final class RetryAfter {
    /** A target cannot silence its notifications for longer. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "[d MMM uuuu HH:mm:ss][dd-MMM-uu HH:mm:ss][MMM d HH:mm:ss uuuu][ 'GMT'][ 'UTC'][ xx]", Locale.US)
            .withZone(ZoneOffset.UTC);

    private RetryAfter() {}

    /** Zero if the header is absent, invalid or in the past. A date counts from the response's own, as clocks may differ. */
    static Duration delay(Map<String, String> headers, Instant now) {
        String value = headers.getOrDefault("Retry-After", "");
        Instant sent = date(headers.getOrDefault("Date", "")).orElse(now);
        Duration delay = value.matches("\\d+(\\.\\d+)?")
                ? Duration.ofSeconds((long) Math.ceil(Double.parseDouble(value)))
                : Duration.between(sent, date(value).filter(sent::isBefore).orElse(sent));
        return delay.compareTo(LIMIT) > 0 ? LIMIT : delay;
    }

    private static Optional<Instant> date(String text) {
        try {
            String withoutWeekday = text.replaceFirst("^[A-Za-z]+,? +", "").replaceAll(" +", " ");
            return Optional.of(DATE.parse(withoutWeekday, Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
