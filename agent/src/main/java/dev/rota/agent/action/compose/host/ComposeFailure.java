package dev.rota.agent.action.compose.host;

/** Ends a command of the Compose script. Its message is for the operator. */
public final class ComposeFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Kind {
        /** The installation or the release is at fault. A survey reports this as its result. */
        REFUSED,
        /** Docker or the disk did not do what was asked. */
        FAILED,
        /** A service runs, and answers with an error. */
        ERRING,
        /** A program has failed, and has printed why. */
        REPORTED,
        TIMED_OUT,
        ABORTED,
        INTERRUPTED
    }

    private final Kind kind;

    public ComposeFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public static ComposeFailure refused(String message) {
        return new ComposeFailure(Kind.REFUSED, message);
    }

    public static ComposeFailure failed(String message) {
        return new ComposeFailure(Kind.FAILED, message);
    }

    public static ComposeFailure erring(String message) {
        return new ComposeFailure(Kind.ERRING, message);
    }

    public Kind kind() {
        return kind;
    }

    /** Throws it again if it must end the command, whatever failure the caller would tolerate. */
    public void rethrowIfFinal() {
        if (kind != Kind.REFUSED && kind != Kind.FAILED && kind != Kind.ERRING) {
            throw this;
        }
    }
}
