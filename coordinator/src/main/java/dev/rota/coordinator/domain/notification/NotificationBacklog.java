package dev.rota.coordinator.domain.notification;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The undelivered notifications up to a given id.
 *
 * @param latest the latest time of any notice so far
 * @param waiting oldest first
 */
public record NotificationBacklog(NotificationId upTo, Instant latest, List<Waiting> waiting) {
    /** There has been nothing to tell. */
    public static final NotificationBacklog NONE =
            new NotificationBacklog(NotificationId.NONE, Instant.EPOCH, List.of());

    /** Copies the list. */
    public NotificationBacklog {
        waiting = List.copyOf(waiting);
    }

    /** A notice that these targets, by their names, have not taken yet. */
    public record Waiting(Notification notice, SortedSet<String> targets) {
        /** Copies the set. */
        public Waiting {
            targets = Collections.unmodifiableSortedSet(new TreeSet<>(targets));
        }

        /** The same notice for the targets of both. */
        public Waiting and(Waiting other) {
            SortedSet<String> both = new TreeSet<>(targets);
            both.addAll(other.targets);
            return new Waiting(notice, both);
        }
    }
}
