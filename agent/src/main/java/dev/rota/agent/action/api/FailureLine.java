package dev.rota.agent.action.api;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Picks the line of a command's output or a log that best explains a failure. */
public final class FailureLine {
    static final int MAX_LENGTH = 500;

    private static final String CUT = " ... ";
    private static final Pattern ERROR = Pattern.compile("(?i:\\b(?:error|fatal|panic|failed|failure|cannot|can't"
            + "|could not|unable to|denied|refused|not found|no such|no space left|already in use)\\b)"
            + "|[a-z](?:Exception|Error)\\b");
    /** A closing line such as "Update failed", which follows the one with the cause. */
    private static final Pattern VERDICT = Pattern.compile("\\w+ failed[.!]?");

    private static final Pattern STACK_FRAME = Pattern.compile("at \\S+\\(.*|\\.\\.\\. \\d+ .*");
    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*[A-Za-z]");

    /** A script's {@code error:} label, or the position at which the agent's own shell wrapper failed. */
    private static final Pattern PREFIX =
            Pattern.compile("^(?:(?i:error): +|rota-job: (?:line )?\\d+: (?:exec: )?(?:.*: (?=Exec format error$))?)");

    private FailureLine() {}

    /** The last line that looks like an error, or else the last line; empty if there is no output. */
    public static Optional<String> of(String output) {
        return error(output).or(() -> last(lines(output)));
    }

    /** The last line that looks like an error. */
    public static Optional<String> error(String output) {
        List<String> errors = lines(output).stream().filter(ERROR.asPredicate()).toList();
        return last(errors.stream()
                        .filter(line -> !VERDICT.matcher(line).matches())
                        .toList())
                .or(() -> last(errors));
    }

    private static List<String> lines(String output) {
        return COLOR.matcher(output)
                .replaceAll("")
                .lines()
                .map(line -> line.replaceAll("\\p{Cntrl}", " ").strip())
                .filter(line -> !line.isEmpty() && !STACK_FRAME.matcher(line).matches())
                .toList();
    }

    private static Optional<String> last(List<String> lines) {
        return lines.stream()
                .reduce((earlier, later) -> later)
                .map(line -> shorten(PREFIX.matcher(line).replaceFirst("")));
    }

    /** Cuts the middle, because a line starts with its subject and often ends with the remedy. */
    private static String shorten(String line) {
        int half = (MAX_LENGTH - CUT.length()) / 2;
        return line.length() <= MAX_LENGTH
                ? line
                : line.substring(0, half) + CUT + line.substring(line.length() - half);
    }
}
