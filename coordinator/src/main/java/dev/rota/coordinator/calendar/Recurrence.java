package dev.rota.coordinator.calendar;

import java.time.LocalDateTime;
import java.time.ZoneId;
import org.dmfs.rfc5545.DateTime;
import org.dmfs.rfc5545.recur.InvalidRecurrenceRuleException;
import org.dmfs.rfc5545.recur.RecurrenceRule;
import org.dmfs.rfc5545.recur.RecurrenceRule.RfcMode;
import org.dmfs.rfc5545.recur.RecurrenceRuleIterator;
import org.jspecify.annotations.Nullable;

/**
 * Expands an RFC 5545 RRULE in local time.
 *
 * <p>Zones, UNTIL and COUNT are handled outside the library (lib-recur 0.17.1). This class also works around its yearly
 * rules, which apply days of the month to one month only and count positions from the start date rather than January.
 * The library throws after several thousand empty periods, which is treated as the end of the rule.
 */
final class Recurrence {
    private static final int MAX_INTERVAL = 1000;
    private static final String EVERY_MONTH = ";BYMONTH=1,2,3,4,5,6,7,8,9,10,11,12";

    private final RecurrenceParts text;
    private final RecurrenceRule rule;
    private final int count;
    private final RecurrenceEnd last;

    private Recurrence(RecurrenceParts text, RecurrenceRule rule, int count, RecurrenceEnd last) {
        this.text = text;
        this.rule = rule;
        this.count = count;
        this.last = last;
    }

    /** Parses the text after {@code RRULE:}. */
    static Recurrence read(String rule) throws InvalidWindowException {
        RecurrenceParts text = RecurrenceParts.read(rule);
        RecurrenceEnd last = RecurrenceEnd.read(text, text.parts().get(RecurrenceParts.UNTIL));
        try {
            RecurrenceRule whole = new RecurrenceRule(text.without(RecurrenceParts.UNTIL), RfcMode.RFC5545_STRICT);
            if (whole.getInterval() > MAX_INTERVAL) {
                throw text.unreadable("INTERVAL must be at most " + MAX_INTERVAL);
            }
            String endless =
                    text.without(RecurrenceParts.UNTIL, RecurrenceParts.COUNT) + (text.everyMonth() ? EVERY_MONTH : "");
            int count = whole.getCount() == null ? 0 : whole.getCount();
            return new Recurrence(text, new RecurrenceRule(endless, RfcMode.RFC5545_STRICT), count, last);
        } catch (InvalidRecurrenceRuleException | RuntimeException e) {
            throw text.unreadable(String.valueOf(e.getMessage()));
        }
    }

    /**
     * The rule's occurrences, in order.
     *
     * @param start the start of the series, which also supplies the time of day if the rule has none
     * @param from earlier occurrences are omitted
     * @param end the time at which the iteration stops
     */
    LookaheadIterator<LocalDateTime> starts(LocalDateTime start, LocalDateTime from, ZoneId zone, LocalDateTime end) {
        return new LookaheadIterator<>() {
            private @Nullable RecurrenceRuleIterator all;
            private int left = count == 0 ? Integer.MAX_VALUE : count;

            @Override
            @Nullable LocalDateTime find() {
                try {
                    if (all == null) {
                        all = rule.iterator(floating(text.placesOfYear() ? yearBefore(start) : start));
                        all.fastForward(floating(count == 0 && from.isAfter(start) ? from : start));
                    }
                    while (left > 0 && all.hasNext()) {
                        LocalDateTime next = local(all.nextDateTime());
                        if (last.over(next) || !next.isBefore(end)) {
                            return null;
                        }
                        left--;
                        if (!next.isBefore(from) && last.admits(next, zone)) {
                            return next;
                        }
                    }
                    return null;
                } catch (IllegalArgumentException | IllegalStateException e) {
                    return null;
                }
            }
        };
    }

    /** The same day in an earlier year, a multiple of the rule's interval before the start. */
    private LocalDateTime yearBefore(LocalDateTime start) {
        LocalDateTime before = start.minusYears(rule.getInterval());
        while (before.getDayOfMonth() != start.getDayOfMonth()) {
            before = start.minusYears(start.getYear() - before.getYear() + rule.getInterval());
        }
        return before;
    }

    private static DateTime floating(LocalDateTime t) {
        return new DateTime(
                t.getYear(), t.getMonthValue() - 1, t.getDayOfMonth(), t.getHour(), t.getMinute(), t.getSecond());
    }

    private static LocalDateTime local(DateTime t) {
        return LocalDateTime.of(
                t.getYear(), t.getMonth() + 1, t.getDayOfMonth(), t.getHours(), t.getMinutes(), t.getSeconds());
    }

    @Override
    public String toString() {
        return text.text();
    }
}
