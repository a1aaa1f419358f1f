package dev.rota.coordinator.runtime.notification;

import dev.rota.coordinator.port.notification.NotificationTarget;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The delivery status of a notification target on this coordinator.
 *
 * @param waiting the number of undelivered notifications
 * @param lost notices that were given up since it took one
 * @param failingSince since when it takes none although there are some; empty: it takes them
 * @param said the result of the last attempt
 * @param tookLast when it took one
 */
public record TargetHealth(
        NotificationTarget target,
        int waiting,
        int lost,
        Optional<Instant> failingSince,
        String said,
        Optional<Instant> tookLast) {
    /** A target that takes nothing for that long is not just busy. */
    static final Duration LONG = Duration.ofMinutes(5);

    /** Whether a person should look at it. */
    public boolean bad(Instant now) {
        return lost > 0
                || failingSince.filter(since -> !since.plus(LONG).isAfter(now)).isPresent();
    }
}
