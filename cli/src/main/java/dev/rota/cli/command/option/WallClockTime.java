package dev.rota.cli.command.option;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;

/** A local date, a local time, or both. */
public record WallClockTime(Optional<LocalDate> date, Optional<LocalTime> time) {
    /** The date and time, with the arguments as defaults for missing parts. */
    public LocalDateTime or(LocalDate otherDate, LocalTime otherTime) {
        return date.orElse(otherDate).atTime(time.orElse(otherTime));
    }

    /** Reads {@code 2027-03-28T02:30}, {@code 2027-03-28} and {@code 02:30}; a space may stand for the T, and {@code 2:30} for {@code 02:30}. */
    public static final class Converter implements ITypeConverter<WallClockTime> {
        @Override
        public WallClockTime convert(String text) {
            String iso = DateParser.iso(text);
            try {
                if (iso.contains("T")) {
                    LocalDateTime both = LocalDateTime.parse(iso);
                    return new WallClockTime(Optional.of(both.toLocalDate()), Optional.of(both.toLocalTime()));
                }
                return iso.contains(":")
                        ? new WallClockTime(Optional.empty(), Optional.of(LocalTime.parse(iso)))
                        : new WallClockTime(Optional.of(LocalDate.parse(iso)), Optional.empty());
            } catch (DateTimeParseException e) {
                throw DateParser.wrong(text, e, "a local time such as 2027-03-28T02:30, 2027-03-28 or 02:30");
            }
        }
    }
}
