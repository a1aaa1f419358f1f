package dev.rota.coordinator.calendar;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Iterates over the openings of several windows, ordered by start. */
final class OpeningUnion extends LookaheadIterator<Opening> {
    private final List<LookaheadIterator<Opening>> all;

    OpeningUnion(List<LookaheadIterator<Opening>> all) {
        this.all = all;
    }

    @Override
    @Nullable Opening find() {
        LookaheadIterator<Opening> first = null;
        Opening found = null;
        for (LookaheadIterator<Opening> one : all) {
            Opening next = one.peek();
            if (next != null && (found == null || next.from().isBefore(found.from()))) {
                first = one;
                found = next;
            }
        }
        return first == null ? null : first.next();
    }
}
