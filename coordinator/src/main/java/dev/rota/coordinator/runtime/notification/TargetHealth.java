package dev.rota.coordinator.runtime.notification;

import dev.rota.coordinator.port.notification.NotificationTarget;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The delivery status of a notification target on this coordinator.
 *
 * @param waiting the number of undelivered notifications
 * @param lost the number of notifications abandoned since the last successful delivery
 * @param failingSince since when deliveries have been failing; empty if they are not
 * @param said the result of the last attempt
 * @param tookLast the time of the last successful delivery
 */
public record TargetHealth(
        NotificationTarget target,
        int waiting,
        int lost,
        Optional<Instant> failingSince,
        String said,
        Optional<Instant> tookLast) {
    /** A target that fails for this long is not merely busy. */
    static final Duration LONG = Duration.ofMinutes(5);

    /** Whether the target needs an operator's attention. */
    public boolean bad(Instant now) {
        return lost > 0
                || failingSince.filter(since -> !since.plus(LONG).isAfter(now)).isPresent();
    }
}
