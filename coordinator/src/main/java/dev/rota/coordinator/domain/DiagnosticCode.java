package dev.rota.coordinator.domain;

/**
 * Conditions that {@code rota why}, {@code rota doctor} and script results report besides holds and refusals. The names reach clients as
 * text, so they must not change.
 */
public enum DiagnosticCode {
    ABORTED,
    CERTIFICATE_EXPIRY,
    CHECK_FAILED,
    CLOCK_JUMPED,
    COMMAND_FAILED,
    COMMAND_UNKNOWN,
    CONDITION,
    CONFIGURATION,
    COORDINATOR,
    COPY_MISSING,
    COPY_DAMAGED,
    DRAINED,
    GATE_NOT_PASSED,
    HOT_FIX_DROPPED,
    INTERNAL,
    MANUAL_STEP,
    MIXED_TOO_LONG,
    MODULES_DIFFER,
    NOTIFICATIONS,
    NOT_TAKEN_BACK,
    OUTSIDE,
    PASSED_OVER,
    PAUSED_AFTER_CANARY,
    QUORUM_AT_RISK,
    QUORUM_LOST,
    RELEASE_AVAILABLE,
    RESTORE_PREPARED,
    RELEASE_PLANNED,
    REPLACED_DATA,
    RETRYING,
    ROLLOUT_FAILED,
    RUN_FAILED,
    RUN_STOPPED,
    SCRIPT_BLOCKED,
    SCRIPT_WOULD_STOP,
    SERVICE_DOWN,
    SOURCE_FAILED,
    STALE_MODULES,
    STALLED,
    STOPPED,
    UNDO_FAILED
}
