package dev.rota.coordinator.domain.notification;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The event types that notification targets can subscribe to. */
public enum NotificationKind {
    /** A rollout has begun. */
    STARTED("started"),
    /** A rollout goes on after it had waited for the calendar. */
    OPENED("opened"),
    /** A rollout waits for the calendar. */
    WAITING("waiting"),
    /** A rollout waits for a person. */
    HELD("held"),
    /** A node serves again after its turn. */
    NODE_DONE("node-done"),
    /** A rollout has succeeded, or was aborted or rolled back. */
    FINISHED("finished"),
    /** An opening has passed although there was work for it. */
    MISSED("missed"),
    /** A freeze was added. */
    FREEZE_ADDED("freeze-added"),
    /** A freeze was removed. */
    FREEZE_REMOVED("freeze-removed"),
    /** Everything stops at its next safe point. */
    ALL_HELD("all-held"),
    /** Everything may go on. */
    ALL_RELEASED("all-released"),
    /** The leader's clock cannot be relied on. */
    CLOCK_PROBLEM("clock-problem"),
    /** A certificate expires within 30 days. */
    CERTIFICATE_EXPIRY("certificate-expiry"),
    /** A rehearsal has ended, or its failure was overridden. */
    REHEARSAL("rehearsal"),
    /** A release is available, a check has failed, or a release policy has made a plan or needs an operator. */
    RELEASE("release"),
    /** A script has something to say. */
    ANNOUNCEMENT("announcement"),
    /** Somebody tries whether it arrives; every target takes it. */
    TEST("test");

    private final String label;

    NotificationKind(String label) {
        this.label = label;
    }

    /** The word in configurations and messages. */
    public String label() {
        return label;
    }

    /** The one with that word. */
    public static Optional<NotificationKind> of(String label) {
        return Arrays.stream(values()).filter(k -> k.label.equals(label)).findFirst();
    }

    /** The words a target can choose from. */
    public static List<String> choice() {
        return Arrays.stream(values()).filter(k -> k != TEST).map(k -> k.label).toList();
    }
}
