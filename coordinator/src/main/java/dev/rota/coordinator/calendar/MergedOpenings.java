package dev.rota.coordinator.calendar;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Merges adjacent and overlapping openings. The input must be ordered by start. */
final class MergedOpenings extends LookaheadIterator<Opening> {
    /** Longer openings are returned in adjacent pieces, because they may never close. */
    static final Duration LONGEST = Duration.ofDays(366);

    private final LookaheadIterator<Opening> all;
    private Instant end = Instant.MIN;

    MergedOpenings(LookaheadIterator<Opening> all) {
        this.all = all;
    }

    @Override
    @Nullable Opening find() {
        Opening first = all.peek();
        while (first != null && !first.to().isAfter(end)) {
            all.next();
            first = all.peek();
        }
        if (first == null) {
            return null;
        }
        Instant from = first.from().isBefore(end) ? end : first.from();
        end = first.to();
        Opening next = first;
        while (next != null
                && !next.from().isAfter(end)
                && Duration.between(from, end).compareTo(LONGEST) < 0) {
            end = next.to().isAfter(end) ? next.to() : end;
            all.next();
            next = all.peek();
        }
        return new Opening(from, end);
    }
}
