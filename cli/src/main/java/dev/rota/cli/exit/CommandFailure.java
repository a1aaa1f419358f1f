package dev.rota.cli.exit;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ends a command: one sentence for the operator, hints on what to do next, and the exit code. */
public final class CommandFailure extends RuntimeException {

    private final ExitCode exitCode;
    private final String rotaCode;
    private final List<String> hints;
    private final boolean passing;

    private CommandFailure(
            ExitCode exitCode,
            String sentence,
            String rotaCode,
            List<String> hints,
            boolean passing,
            @Nullable Throwable cause) {
        super(sentence, cause);
        this.exitCode = exitCode;
        this.rotaCode = rotaCode;
        this.hints = List.copyOf(hints);
        this.passing = passing;
    }

    /** A permanent failure. */
    public static CommandFailure of(ExitCode exitCode, String sentence, String... hints) {
        return new CommandFailure(exitCode, sentence, "", List.of(hints), false, null);
    }

    /** A refusal with the coordinator's message and code. The code may be empty. */
    public static CommandFailure refused(ExitCode exitCode, String sentence, String rotaCode, Throwable cause) {
        return new CommandFailure(exitCode, sentence, rotaCode, List.of(), false, cause);
    }

    /** A refusal that follows from the coordinator's answer. */
    public static CommandFailure refused(String rotaCode, String sentence) {
        return new CommandFailure(ExitCode.REFUSED, sentence, rotaCode, List.of(), false, null);
    }

    /** A transient connection failure. A retry, or another coordinator, may succeed. */
    public static CommandFailure passing(
            ExitCode exitCode, String sentence, String rotaCode, @Nullable Throwable cause) {
        return new CommandFailure(exitCode, sentence, rotaCode, List.of(), true, cause);
    }

    /** The same failure with one more hint. */
    public CommandFailure hint(String hint) {
        List<String> more = new ArrayList<>(hints);
        more.add(hint);
        return new CommandFailure(
                exitCode, sentence(), rotaCode, more, passing, getCause() == null ? this : getCause());
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    /** The message, without a final period. */
    public String sentence() {
        return String.valueOf(getMessage());
    }

    /** The coordinator's code, empty if there is none. */
    public String rotaCode() {
        return rotaCode;
    }

    /** Suggested next steps, one line each. */
    public List<String> hints() {
        return hints;
    }

    /** Whether the failure is transient: the call may succeed elsewhere or later. */
    public boolean passing() {
        return passing;
    }
}
