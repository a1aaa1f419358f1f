package dev.rota.coordinator.calendar;

import com.google.common.collect.Comparators;
import dev.rota.coordinator.domain.calendar.Freeze;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Iterates over openings with freezes subtracted. */
final class UnfrozenOpenings extends LookaheadIterator<Opening> {
    private final Iterator<Opening> all;
    private final List<Opening> frozen;
    private @Nullable Opening rest;

    UnfrozenOpenings(Iterator<Opening> all, Collection<Freeze> freezes) {
        this.all = all;
        this.frozen = freezes.stream()
                .filter(f -> f.from().isBefore(f.to()))
                .sorted(Comparator.comparing(Freeze::from))
                .map(f -> new Opening(f.from(), f.to()))
                .toList();
    }

    @Override
    @Nullable Opening find() {
        while (rest != null || all.hasNext()) {
            Opening whole = rest == null ? all.next() : rest;
            Opening piece = first(whole);
            rest = piece.to().isBefore(whole.to()) ? new Opening(piece.to(), whole.to()) : null;
            if (piece.from().isBefore(piece.to())) {
                return piece;
            }
        }
        return null;
    }

    /** The first unfrozen part of an opening; of zero length if there is none. The remainder starts at its end. */
    private Opening first(Opening whole) {
        Instant from = whole.from();
        for (Opening f : frozen) {
            if (f.covers(from)) {
                from = f.to();
            } else if (f.from().isAfter(from)) {
                return new Opening(Comparators.min(from, whole.to()), Comparators.min(f.from(), whole.to()));
            }
        }
        return new Opening(Comparators.min(from, whole.to()), whole.to());
    }
}
