package dev.rota.coordinator.calendar;

import java.time.LocalDateTime;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Iterates in order over a window's distinct local start times: rule occurrences plus added dates, minus exceptions.
 */
final class LocalStarts extends LookaheadIterator<LocalDateTime> {
    private final LookaheadIterator<LocalDateTime> ruled;
    private final LookaheadIterator<LocalDateTime> added;
    private final SortedSet<LocalDateTime> except;

    LocalStarts(
            LookaheadIterator<LocalDateTime> ruled, SortedSet<LocalDateTime> added, SortedSet<LocalDateTime> except) {
        this.ruled = ruled;
        this.added = LookaheadIterator.of(added);
        this.except = except;
    }

    @Override
    @Nullable LocalDateTime find() {
        LocalDateTime next = first();
        while (next != null && except.contains(next)) {
            next = first();
        }
        return next;
    }

    private @Nullable LocalDateTime first() {
        LocalDateTime a = ruled.peek();
        LocalDateTime b = added.peek();
        if (a != null && a.equals(b)) {
            added.next();
            return ruled.next();
        }
        if (a == null || (b != null && b.isBefore(a))) {
            return b == null ? null : added.next();
        }
        return ruled.next();
    }
}
