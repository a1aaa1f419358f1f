package dev.rota.coordinator.app.common;

/** The exit codes of {@code rota-coordinator}. */
public enum ExitCode {
    /** Success. */
    OK(0),
    /** A fault of the coordinator or of its host. */
    INTERNAL(1),
    /** Wrong arguments, or a configuration that cannot be used. */
    USAGE(2);

    private final int code;

    ExitCode(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
