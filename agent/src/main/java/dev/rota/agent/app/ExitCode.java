package dev.rota.agent.app;

/** The exit codes of {@code rota-agent}. */
enum ExitCode {
    OK(0),
    /** A failure of the agent or its host. */
    INTERNAL(1),
    /** Invalid arguments or configuration. */
    USAGE(2);

    private final int code;

    ExitCode(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }
}
