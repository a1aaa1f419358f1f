package dev.rota.contract.protocol;

import java.util.Arrays;
import java.util.Optional;

/** Machine-readable causes of a step that is not done; the names are part of the wire contract. */
public enum StepCode {
    OK,
    /** A command exited with an unaccepted code. */
    EXIT_STATUS,
    /** A command's output or an HTTP response lacks expected text, or contains rejected text. */
    UNEXPECTED_OUTPUT,
    /** An HTTP request got an unaccepted status, or no response. */
    HTTP_STATUS,
    /** The work was done, but its proof did not pass in time. */
    NOT_PROVEN,
    /** The work exceeded its deadline. */
    TIMED_OUT,
    /** A command ended without a recorded exit code, so its effect is unknown. */
    COMMAND_LOST,
    /** A command could not be started at all. */
    NOT_STARTED,
    /** A file's size or SHA-256 differs from the expected one. */
    DIGEST_MISMATCH,
    /** The disk is full, or free space would fall below the configured minimum. */
    DISK_FULL,
    /** The coordinator does not have the artifact. */
    NO_ARTIFACT,
    /** An archive is corrupt or contains a forbidden entry. */
    BAD_ARCHIVE,
    /** A path is not what the action needs (missing, not a link, not a directory, not Rota's). */
    BAD_PATH,
    /** A file changed while it was being saved. */
    CHANGED,
    /** A backup is unreadable, or its content differs from what was saved. */
    BACKUP_UNREADABLE,
    /** There is no backup of that hop and node here. */
    BACKUP_MISSING,
    /** The backup's SHA-256 differs from the recorded one. */
    BACKUP_CHANGED,
    /** Reading or writing failed. */
    IO_ERROR,
    /** The request's term is lower than the highest one seen. */
    STALE_TERM,
    /** The coordinator expects another recipe, or another revision of it. */
    RECIPE_MISMATCH,
    /** The recipe does not define the phase. */
    NO_PHASE,
    /** A template uses a value that neither the recipe nor the coordinator supplied. */
    MISSING_VALUE,
    /** The request itself is malformed or over its bounds. */
    BAD_REQUEST,
    /** Too many steps at once. */
    BUSY,
    /** The step id belongs to another execution: the coordinator's history is older than the agent's. */
    STEP_CONFLICT,
    /** A fault of the agent itself. */
    INTERNAL,
    /** An abort ended a wait for a condition, or a script's command. */
    ABORTED,
    /** The product's edited configuration did not pass its validation. */
    CONFIGURATION_INVALID,
    /** A backup could not be copied to its repository, or fetched from there. */
    COPY_FAILED,
    /** A backup could not be restored in a drill, or the product did not work on it. */
    DRILL_FAILED;

    /** The code with that name; empty for one that only a newer agent knows. */
    public static Optional<StepCode> of(String name) {
        return Arrays.stream(values()).filter(c -> c.name().equals(name)).findFirst();
    }

    /** Whether the cause may be transient, so that an automatic retry can help. */
    public boolean retryable() {
        return switch (this) {
            case EXIT_STATUS,
                    UNEXPECTED_OUTPUT,
                    HTTP_STATUS,
                    NOT_PROVEN,
                    TIMED_OUT,
                    COMMAND_LOST,
                    CHANGED,
                    IO_ERROR,
                    BUSY -> true;
            case OK,
                    NOT_STARTED,
                    DIGEST_MISMATCH,
                    DISK_FULL,
                    NO_ARTIFACT,
                    BAD_ARCHIVE,
                    BAD_PATH,
                    BACKUP_UNREADABLE,
                    BACKUP_MISSING,
                    BACKUP_CHANGED,
                    STALE_TERM,
                    RECIPE_MISMATCH,
                    NO_PHASE,
                    MISSING_VALUE,
                    BAD_REQUEST,
                    STEP_CONFLICT,
                    INTERNAL,
                    ABORTED,
                    CONFIGURATION_INVALID,
                    COPY_FAILED,
                    DRILL_FAILED -> false;
        };
    }
}
