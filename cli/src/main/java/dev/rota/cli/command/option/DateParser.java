package dev.rota.cli.command.option;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** Normalizes and parses ISO 8601 dates and times from the command line. */
final class DateParser {
    private static final Pattern ONE_DIGIT_HOUR = Pattern.compile("(^|T)(\\d:)");

    private DateParser() {}

    /** Normalizes {@code 2027-03-28 2:30} to {@code 2027-03-28T02:30}. */
    static String iso(String text) {
        return ONE_DIGIT_HOUR.matcher(text.strip().replace(' ', 'T')).replaceFirst("$10$2");
    }

    /** Reads {@code 2027-12-31}. */
    static LocalDate day(String text) {
        try {
            return LocalDate.parse(text.strip());
        } catch (DateTimeParseException e) {
            throw wrong(text, e, "a date such as 2027-12-31");
        }
    }

    /**
     * The usage error for an unparsable date or time.
     *
     * @param thrown has a cause if the text is well-formed but the date or time does not exist
     * @param expected describes the expected format
     */
    static TypeConversionException wrong(String text, DateTimeParseException thrown, String expected) {
        return new TypeConversionException(
                thrown.getCause() == null
                        ? "'" + text + "' is not " + expected
                        : "'" + text + "' is not a valid date or time: "
                                + thrown.getCause().getMessage());
    }
}
