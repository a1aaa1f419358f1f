package dev.rota.coordinator.domain.notification;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The event types that notification targets can subscribe to. */
public enum NotificationKind {
    /** A rollout has begun. */
    STARTED("started"),
    /** A rollout resumes after waiting for the calendar. */
    OPENED("opened"),
    /** A rollout waits for the calendar. */
    WAITING("waiting"),
    /** A rollout waits for an operator. */
    HELD("held"),
    /** A node serves again after its turn. */
    NODE_DONE("node-done"),
    /** A rollout has succeeded, or was aborted or rolled back. */
    FINISHED("finished"),
    /** A window's opening has passed unused although work was pending. */
    MISSED("missed"),
    /** A freeze was added. */
    FREEZE_ADDED("freeze-added"),
    /** A freeze was removed. */
    FREEZE_REMOVED("freeze-removed"),
    /** All rollouts pause at their next safe point. */
    ALL_HELD("all-held"),
    /** The global pause was released. */
    ALL_RELEASED("all-released"),
    /** The leader's clock cannot be relied on. */
    CLOCK_PROBLEM("clock-problem"),
    /** A certificate expires within 30 days. */
    CERTIFICATE_EXPIRY("certificate-expiry"),
    /** A rehearsal has ended, or its failure was overridden. */
    REHEARSAL("rehearsal"),
    /** A release is available, a check has failed, or a release policy has made a plan or needs an operator. */
    RELEASE("release"),
    /** A new plan needs an approval. */
    APPROVAL("approval"),
    /** A script has sent a message. */
    ANNOUNCEMENT("announcement"),
    /** A delivery test. Every target receives it. */
    TEST("test");

    private final String label;

    NotificationKind(String label) {
        this.label = label;
    }

    /** The name used in configurations and messages. */
    public String label() {
        return label;
    }

    public static Optional<NotificationKind> of(String label) {
        return Arrays.stream(values()).filter(k -> k.label.equals(label)).findFirst();
    }

    /** The labels that a target can subscribe to. */
    public static List<String> choice() {
        return Arrays.stream(values()).filter(k -> k != TEST).map(k -> k.label).toList();
    }
}
