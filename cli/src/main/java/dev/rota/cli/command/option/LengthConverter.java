package dev.rota.cli.command.option;

import static dev.rota.cli.command.option.DurationConverter.number;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses calendar durations: {@code 30m}, {@code 4h}, {@code 1h30m}, {@code 2d} and ISO 8601 such as {@code PT4H}. A
 * day is 24 hours.
 */
public final class LengthConverter implements ITypeConverter<Duration> {
    private static final String EXPECTED = "a duration such as 30m, 4h, 1h30m or 2d";
    private static final Pattern FORM =
            Pattern.compile("(?:(\\d{1,4})d)?(?:(\\d{1,6})h)?(?:(\\d{1,6})m)?(?:(\\d{1,7})s)?");

    @Override
    public Duration convert(String text) {
        Duration length = text.startsWith("P") ? iso(text) : plain(text);
        if (length.isZero() || length.isNegative()) {
            throw wrong(text);
        }
        return length;
    }

    private static Duration plain(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw wrong(text);
        }
        return Duration.ofDays(number(parts.group(1)))
                .plusHours(number(parts.group(2)))
                .plusMinutes(number(parts.group(3)))
                .plusSeconds(number(parts.group(4)));
    }

    private static Duration iso(String text) {
        try {
            return Duration.parse(text);
        } catch (DateTimeParseException e) {
            throw DateParser.wrong(text, e, EXPECTED);
        }
    }

    private static TypeConversionException wrong(String text) {
        return new TypeConversionException("'" + text + "' is not " + EXPECTED);
    }
}
