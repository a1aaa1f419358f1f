package dev.rota.coordinator.domain.notification;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The undelivered notifications up to a given id.
 *
 * @param latest the latest timestamp of any notification so far
 * @param waiting oldest first
 */
public record NotificationBacklog(NotificationId upTo, Instant latest, List<Waiting> waiting) {
    public static final NotificationBacklog NONE =
            new NotificationBacklog(NotificationId.NONE, Instant.EPOCH, List.of());

    public NotificationBacklog {
        waiting = List.copyOf(waiting);
    }

    /** A notification and the names of the targets that have not accepted it yet. */
    public record Waiting(Notification notice, SortedSet<String> targets) {
        public Waiting {
            targets = Collections.unmodifiableSortedSet(new TreeSet<>(targets));
        }

        /** Merges the targets of two entries for the same notification. */
        public Waiting and(Waiting other) {
            SortedSet<String> both = new TreeSet<>(targets);
            both.addAll(other.targets);
            return new Waiting(notice, both);
        }
    }
}
