package dev.rota.coordinator.domain.notification;

import java.util.Comparator;
import java.util.Optional;

/**
 * An increasing notification identifier, identical on every coordinator.
 *
 * @param index the index of the journal entry that caused the notification
 * @param number the position among that entry's notifications, from 1
 */
public record NotificationId(long index, int number) implements Comparable<NotificationId> {
    /** Sorts before every other id. */
    public static final NotificationId NONE = new NotificationId(0, 0);

    private static final Comparator<NotificationId> ORDER =
            Comparator.comparingLong(NotificationId::index).thenComparingInt(NotificationId::number);

    /** Parses {@code INDEX.NUMBER}. */
    public static Optional<NotificationId> parse(String text) {
        int dot = text.indexOf('.');
        return text.matches("\\d{1,18}\\.\\d{1,9}")
                ? Optional.of(new NotificationId(
                        Long.parseLong(text.substring(0, dot)), Integer.parseInt(text.substring(dot + 1))))
                : Optional.empty();
    }

    @Override
    public int compareTo(NotificationId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return index + "." + number;
    }
}
