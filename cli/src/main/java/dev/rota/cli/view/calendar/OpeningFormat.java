package dev.rota.cli.view.calendar;

import com.google.protobuf.Timestamp;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Units;
import dev.rota.wire.operator.v1.Opening;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;

/** Formats window openings in the window's time zone and in UTC. */
final class OpeningFormat {
    /** Headings of {@link #cells}. */
    static final List<Column> COLUMNS = List.of(
            Column.folded("OPENS", 14), Column.folded("CLOSES", 14), Column.right("LENGTH"), Column.folded("UTC", 17));

    private OpeningFormat() {}

    static List<Cell> cells(Opening opening) {
        OffsetDateTime from = from(opening);
        OffsetDateTime to = to(opening);
        return List.of(
                Cell.of(TimeFormat.withOffset(from)),
                Cell.of(TimeFormat.withOffset(to)),
                Cell.of(Units.length(TimeFormat.between(opening.getFrom(), opening.getTo()))),
                Cell.of(utc(from, to)));
    }

    /** {@code Sun 2027-03-28 03:00+02:00 (01:00Z)}. */
    static String opens(Opening opening) {
        return TimeFormat.withUtc(from(opening));
    }

    static String closes(Opening opening) {
        return TimeFormat.withUtc(to(opening));
    }

    /** {@code 2027-03-28 01:00Z to 05:00Z}. */
    private static String utc(OffsetDateTime opens, OffsetDateTime closes) {
        OffsetDateTime from = opens.withOffsetSameInstant(ZoneOffset.UTC);
        OffsetDateTime to = closes.withOffsetSameInstant(ZoneOffset.UTC);
        boolean sameDay = from.toLocalDate().equals(to.toLocalDate());
        return from.toLocalDate() + " " + TimeFormat.clock(from) + " to " + (sameDay ? "" : to.toLocalDate() + " ")
                + TimeFormat.clock(to);
    }

    private static OffsetDateTime from(Opening opening) {
        return told(opening.getFrom(), opening.getLocalFrom());
    }

    private static OffsetDateTime to(Opening opening) {
        return told(opening.getTo(), opening.getLocalTo());
    }

    /** Combines the instant with the UTC offset of {@code local}, whose date and time are ignored. */
    private static OffsetDateTime told(Timestamp time, String local) {
        try {
            return TimeFormat.instant(time).atOffset(OffsetDateTime.parse(local).getOffset());
        } catch (DateTimeParseException e) {
            return TimeFormat.instant(time).atOffset(ZoneOffset.UTC);
        }
    }
}
