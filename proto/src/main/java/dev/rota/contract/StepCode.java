package dev.rota.contract;

import java.util.Arrays;
import java.util.Optional;

/** Machine-readable causes of a step that is not done; the names are part of the wire contract. */
public enum StepCode {
    /** All well. */
    OK,
    /** A command ended with an exit code that does not count as success. */
    EXIT_STATUS,
    /** A command's or an endpoint's answer lacks what must be there, or has what must not. */
    UNEXPECTED_OUTPUT,
    /** An endpoint answered with a status that does not count as success, or not at all. */
    HTTP_STATUS,
    /** The work was done but its proof did not come in time. */
    NOT_PROVEN,
    /** A deadline cut the work off. */
    TIMED_OUT,
    /** A command went away without leaving its exit code; whether it took effect is unknown. */
    COMMAND_LOST,
    /** A command could not be started at all. */
    NOT_STARTED,
    /** A file is not the one that was named: its size or SHA-256 differs. */
    DIGEST_MISMATCH,
    /** Not enough space, or the disk floor would be passed. */
    DISK_FULL,
    /** The coordinator does not have the artifact. */
    NO_ARTIFACT,
    /** An archive is broken or holds what must not be unpacked. */
    BAD_ARCHIVE,
    /** A path is not what the action needs (missing, not a link, not a directory, not Rota's). */
    BAD_PATH,
    /** A file changed while it was being saved. */
    CHANGED,
    /** A backup cannot be read back, or holds something else than what was saved. */
    BACKUP_UNREADABLE,
    /** There is no backup of that hop and node here. */
    BACKUP_MISSING,
    /** The backup is not the one that was made: its SHA-256 is another one. */
    BACKUP_CHANGED,
    /** Reading or writing failed. */
    IO_ERROR,
    /** The commanding term is lower than one seen before. */
    STALE_TERM,
    /** The coordinator means another recipe, or another content of it. */
    RECIPE_MISMATCH,
    /** The recipe says nothing about the phase. */
    NO_PHASE,
    /** A template asks for a value that neither recipe nor coordinator gave. */
    MISSING_VALUE,
    /** The request itself is malformed or over its bounds. */
    BAD_REQUEST,
    /** Too many steps at once. */
    BUSY,
    /** The step id belongs to another execution: the coordinator's history is older than the agent's. */
    STEP_CONFLICT,
    /** A fault of the agent itself. */
    INTERNAL;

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
                    INTERNAL -> false;
        };
    }
}
