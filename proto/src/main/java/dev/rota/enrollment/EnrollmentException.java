package dev.rota.enrollment;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An enrolment that failed. The message is for the user. */
public final class EnrollmentException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Why it failed. */
    public enum Reason {
        /** No leading coordinator answered. */
        UNREACHABLE,
        /** The coordinator is not the one that the fingerprint names, or an argument is wrong. */
        INVALID,
        /** The token is unknown, used or expired. */
        DENIED,
        /** The token is still valid, but the coordinator cannot admit this host. */
        REFUSED
    }

    private final Reason reason;

    public EnrollmentException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
