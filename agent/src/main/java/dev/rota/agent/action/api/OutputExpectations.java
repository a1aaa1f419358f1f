package dev.rota.agent.action.api;

import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks exit codes and output against a recipe's expected and rejected patterns. */
public final class OutputExpectations {
    private OutputExpectations() {}

    /**
     * Returns the first mismatch, if any. The patterns are expanded multi-line regular expressions.
     *
     * @param subject names the answer, such as "the output of 'ls'"
     */
    static Optional<String> broken(String subject, String answer, List<String> expect, List<String> reject) {
        for (String pattern : expect) {
            if (!found(pattern, answer)) {
                return Optional.of(unexpected(subject + " to match", pattern, answer));
            }
        }
        for (String pattern : reject) {
            if (found(pattern, answer)) {
                return Optional.of(unexpected(subject + " not to match", pattern, answer));
            }
        }
        return Optional.empty();
    }

    private static String unexpected(String expectation, String pattern, String answer) {
        return "expected " + expectation + " '" + readable(pattern) + "', found " + quoted(answer);
    }

    /** An {@link #excerpt} in quotes, or "nothing". */
    public static String quoted(String answer) {
        return answer.isBlank() ? "nothing" : "'" + excerpt(answer) + "'";
    }

    private static boolean found(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).find();
    }

    /** Removes the quoting that makes expanded values literal, so that the pattern reads as its author wrote it. */
    public static String readable(String pattern) {
        return pattern.replace("\\Q", "").replace("\\E", "");
    }

    /** The end of an answer on one line, for messages; at most 300 characters. */
    public static String excerpt(String answer) {
        String line = answer.strip().replaceAll("\\s*\\R\\s*", " | ");
        return line.length() <= 300 ? line : "..." + line.substring(line.length() - 297);
    }

    /** Why the result of a command is not the expected one. */
    public record Mismatch(StepCode code, String text) {}

    /** Checks a command's exit code and output. Also used for conditions and queries. */
    public static Optional<Mismatch> mismatch(String command, Work.Run work, int exit, String output) {
        List<Integer> accepted = work.exit();
        if (!accepted.isEmpty() && !accepted.contains(exit)) {
            String expected = accepted.stream().map(String::valueOf).collect(Collectors.joining(" or "));
            String note = accepted.equals(List.of(0)) ? "" : ", expected " + expected;
            return Optional.of(new Mismatch(StepCode.EXIT_STATUS, exited(command, exit + note, output)));
        }
        return broken("the output of '" + command + "'", output, work.expect(), work.reject())
                .map(text -> new Mismatch(StepCode.UNEXPECTED_OUTPUT, text));
    }

    /** The message for a command that failed: its {@link FailureLine}, then the command and its exit code. */
    public static String exited(String command, int exit, String output) {
        return exited(command, Integer.toString(exit), output);
    }

    private static String exited(String command, String exit, String output) {
        String ending = "'" + command + "' exited with code " + exit;
        return FailureLine.of(output).map(line -> line + " (" + ending + ")").orElse(ending);
    }
}
