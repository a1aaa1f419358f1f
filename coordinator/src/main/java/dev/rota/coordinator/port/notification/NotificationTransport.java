package dev.rota.coordinator.port.notification;

import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.port.check.CheckResult;
import java.time.Duration;
import java.util.function.Consumer;

/** Delivers a notification to a target. */
public interface NotificationTransport {
    /**
     * Tries once, and returns at once. The answer comes once, from any thread, soon after the target's timeout at the latest. Never
     * throws.
     */
    void send(NotificationTarget target, Notification notice, Consumer<Receipt> answer);

    /**
     * What became of an attempt.
     *
     * @param taken the target has it
     * @param again where it was not taken: another attempt may help
     * @param pause the least the target wants to be left alone for
     * @param said what it answered, or why it did not; one line
     */
    record Receipt(boolean taken, boolean again, Duration pause, String said) {
        /** Makes one line of it, as of a check's answer. */
        public Receipt {
            said = new CheckResult(taken, said).said();
        }
    }
}
