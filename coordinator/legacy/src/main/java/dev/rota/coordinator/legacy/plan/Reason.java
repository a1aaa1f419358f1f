package dev.rota.coordinator.legacy.plan;

import java.util.Optional;

/** Frozen copy of {@code domain.Reason} as of journal format 6. */
public record Reason(Code code, String sentence, boolean decided, Optional<Citation> cited) {
    public enum Code {
        OPERATOR_CHOICE,
        NOT_CLUSTERED,
        PATH_SKIPS,
        NOTES_BAN,
        NOTES_UNCLEAR,
        SCHEMA_HAZARD,
        PROCEDURE_DEFAULT,
        TAKES_BACK,
        LEFT_OVER,
        RESTART,
        RELOAD,
        MODULES_DIFFER,
        PACKAGES_UNSURE
    }
}
