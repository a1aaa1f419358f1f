package dev.rota.coordinator.calendar;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Converts local start times to ordered instants. A time in a daylight saving gap moves forward, possibly past the next
 * one; an ambiguous time uses its first occurrence.
 */
final class ZonedStarts extends LookaheadIterator<Instant> {
    private final LookaheadIterator<LocalDateTime> local;
    private final ZoneId zone;
    private final Deque<Instant> moved = new ArrayDeque<>();
    private @Nullable Instant plain;

    ZonedStarts(LookaheadIterator<LocalDateTime> local, ZoneId zone) {
        this.local = local;
        this.zone = zone;
    }

    @Override
    @Nullable Instant find() {
        while (plain == null && local.hasNext()) {
            LocalDateTime wanted = local.next();
            ZonedDateTime start = wanted.atZone(zone);
            if (start.toLocalDateTime().equals(wanted)) {
                plain = start.toInstant();
            } else {
                moved.add(start.toInstant());
            }
        }
        Instant first = moved.peek();
        if (first != null && (plain == null || first.isBefore(plain))) {
            return moved.remove();
        }
        Instant found = plain;
        plain = null;
        return found;
    }
}
