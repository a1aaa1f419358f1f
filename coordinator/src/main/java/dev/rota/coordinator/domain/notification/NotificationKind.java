package dev.rota.coordinator.domain.notification;

import dev.rota.contract.text.Labelled;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The event types that notification targets can subscribe to. */
public enum NotificationKind implements Labelled {
    /** A rollout has begun. */
    STARTED,
    /** A rollout resumes after waiting for the calendar. */
    OPENED,
    /** A rollout waits for the calendar. */
    WAITING,
    /** A rollout waits for an operator. */
    HELD,
    /** A node serves again after its turn. */
    NODE_DONE,
    /** A rollout has succeeded, or was aborted or rolled back. */
    FINISHED,
    /** A window's opening has passed unused although work was pending. */
    MISSED,
    /** A freeze was added. */
    FREEZE_ADDED,
    /** A freeze was removed. */
    FREEZE_REMOVED,
    /** All rollouts pause at their next safe point. */
    ALL_HELD,
    /** The global pause was released. */
    ALL_RELEASED,
    /** The leader's clock cannot be relied on. */
    CLOCK_PROBLEM,
    /** A certificate expires within 30 days. */
    CERTIFICATE_EXPIRY,
    /** A rehearsal has ended, or its failure was overridden. */
    REHEARSAL,
    /** A release is available, a check has failed, or a release policy has made a plan or needs an operator. */
    RELEASE,
    /** A new plan needs an approval. */
    APPROVAL,
    /** A script has sent a message. */
    ANNOUNCEMENT,
    /** A delivery test. Every target receives it. */
    TEST;

    public static Optional<NotificationKind> of(String label) {
        return Labelled.find(values(), label);
    }

    /** The labels that a target can subscribe to. */
    public static List<String> choice() {
        return Arrays.stream(values())
                .filter(k -> k != TEST)
                .map(NotificationKind::label)
                .toList();
    }
}
