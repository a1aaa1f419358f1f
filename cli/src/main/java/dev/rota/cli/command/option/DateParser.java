package dev.rota.cli.command.option;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** Normalizes and parses ISO 8601 dates and times from the command line. */
final class DateParser {
    private static final Pattern ONE_DIGIT_HOUR = Pattern.compile("(^|T)(\\d:)");

    private DateParser() {}

    /** {@code 2027-03-28T02:30} of {@code 2027-03-28 2:30}. */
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
     * What is wrong with a text.
     *
     * @param thrown has a cause where the text has the right form, and no calendar or clock shows it
     * @param expected what it should have been
     */
    static TypeConversionException wrong(String text, DateTimeParseException thrown, String expected) {
        return new TypeConversionException(
                thrown.getCause() == null
                        ? "'" + text + "' is not " + expected
                        : "'" + text + "' is not a valid date or time: "
                                + thrown.getCause().getMessage());
    }
}
