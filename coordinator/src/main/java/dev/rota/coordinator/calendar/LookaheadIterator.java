package dev.rota.coordinator.calendar;

import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** A lazy iterator that can peek at its next element. */
abstract class LookaheadIterator<T> implements Iterator<T> {
    private @Nullable T next;
    private boolean over;

    /** Computes the next element. Returns null at the end and is not called again. */
    abstract @Nullable T find();

    /** The element that {@link #next} will return; null at the end. */
    final @Nullable T peek() {
        if (next == null && !over) {
            next = find();
            over = next == null;
        }
        return next;
    }

    @Override
    public final boolean hasNext() {
        return peek() != null;
    }

    @Override
    public final T next() {
        T found = peek();
        if (found == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return found;
    }

    static <T> LookaheadIterator<T> of(Iterable<T> all) {
        Iterator<T> each = all.iterator();
        return new LookaheadIterator<>() {
            @Override
            @Nullable T find() {
                return each.hasNext() ? each.next() : null;
            }
        };
    }
}
