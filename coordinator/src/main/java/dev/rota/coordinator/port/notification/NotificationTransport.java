package dev.rota.coordinator.port.notification;

import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.port.check.CheckResult;
import java.time.Duration;
import java.util.function.Consumer;

/** Delivers a notification to a target. */
public interface NotificationTransport {
    /**
     * Makes one attempt without blocking. {@code answer} is called exactly once, on any thread, and at the latest soon after the target's
     * timeout. Never throws.
     */
    void send(NotificationTarget target, Notification notice, Consumer<Receipt> answer);

    /**
     * The result of an attempt.
     *
     * @param taken whether the target accepted the notification
     * @param again whether a retry may succeed after a failure
     * @param pause the minimum delay that the target requests before the next attempt
     * @param said the target's response or the error, as one line
     */
    record Receipt(boolean taken, boolean again, Duration pause, String said) {
        /** Reduces the message to one bounded line, as {@link CheckResult} does. */
        public Receipt {
            said = new CheckResult(taken, said).said();
        }
    }
}
