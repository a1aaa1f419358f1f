package dev.rota.agent.action.api;

import dev.rota.contract.StepCode;
import dev.rota.contract.Work;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks exit codes and output against a recipe's expected and rejected patterns. */
public final class OutputExpectations {
    private OutputExpectations() {}

    /** What is wrong with an answer, if anything. The patterns are multi-line regular expressions with their values. */
    static Optional<String> broken(String answer, List<String> expect, List<String> reject) {
        for (String pattern : expect) {
            if (!found(pattern, answer)) {
                return Optional.of("lacks '" + readable(pattern) + "'");
            }
        }
        for (String pattern : reject) {
            if (found(pattern, answer)) {
                return Optional.of("has '" + readable(pattern) + "'");
            }
        }
        return Optional.empty();
    }

    private static boolean found(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).find();
    }

    /** A pattern as its author wrote it, with values put in: without the marks that make values literal. */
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

    /** Judges exit code and output of a command, also for conditions and queries. */
    public static Optional<Mismatch> mismatch(Work.Run work, int exit, String output) {
        List<Integer> accepted = work.exit();
        if (!accepted.isEmpty() && !accepted.contains(exit)) {
            String expected = accepted.stream().map(String::valueOf).collect(Collectors.joining(" or "));
            String said = output.isBlank() ? "" : ": " + excerpt(output);
            return Optional.of(
                    new Mismatch(StepCode.EXIT_STATUS, "ended with exit code " + exit + ", not " + expected + said));
        }
        return broken(output, work.expect(), work.reject())
                .map(text -> new Mismatch(
                        StepCode.UNEXPECTED_OUTPUT, "ended, but its output " + text + ": " + excerpt(output)));
    }
}
