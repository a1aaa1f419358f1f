package dev.rota.agent.action.compose.rule;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parameter {@code migrate}. Quotes group its words, and nothing is expanded. */
public final class MigrationCommand {
    private static final Pattern PIECE = Pattern.compile("\"([^\"]*)\"|'([^']*)'|\\\\(.)|([^\\s\"'\\\\]+)");
    private static final Pattern WORD = Pattern.compile("(?:" + PIECE.pattern() + ")++");

    private MigrationCommand() {}

    public static List<String> words(String command) {
        return WORD.matcher(command)
                .results()
                .map(word -> PIECE.matcher(word.group()).replaceAll("$1$2$3$4"))
                .toList();
    }

    /** Why it would not do what its author means. */
    public static Optional<String> objection(String command) {
        if (!WORD.matcher(command).replaceAll("").isBlank()) {
            return Optional.of("the parameter migrate has an unmatched quote");
        }
        boolean hasOperator = words(command).stream().anyMatch(word -> word.matches("&&|\\|+|.?;|\\d?>+"));
        return Optional.of("the parameter migrate is not run by a shell; write it as: sh -c '...'")
                .filter(any -> hasOperator);
    }
}
