package dev.rota.coordinator.notes.language;

import dev.rota.coordinator.notes.phrase.StatementKind;
import dev.rota.coordinator.notes.phrase.Token;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes form entries such as "Rolling upgrade: no" or "Downtime required - yes". */
final class FormEntries {
    private static final int LONGEST = 6;
    private static final int LONGEST_QUESTION = 20;
    private static final Set<String> NO = Set.of("no", "none", "never", "false");
    private static final Set<String> GRADUAL = Set.of("rolling", "zero", "online", "live", "hot");
    private static final Set<String> STOPS =
            Set.of("downtime", "outage", "interruption", "shutdown", "stop", "restart");

    private FormEntries() {}

    /**
     * The statement of a question-and-answer line; empty for any other line.
     *
     * @param asked whether it has a question mark
     */
    static Optional<StatementKind> in(List<Token> tokens, boolean asked) {
        int last = tokens.size() - 1;
        if (tokens.stream().filter(Token::stop).count() > 1) {
            return Optional.empty();
        }
        if (last < 1 || last >= (asked ? LONGEST_QUESTION : LONGEST)) {
            return Optional.empty();
        }
        boolean no = NO.contains(tokens.get(last).word())
                || (tokens.get(last - 1).is("n") && tokens.get(last).is("a"));
        if (!no && !tokens.get(last).is("yes")) {
            return Optional.empty();
        }
        if (tokens.stream().anyMatch(t -> GRADUAL.contains(t.word()))) {
            return Optional.of(no ? StatementKind.FORBIDS : StatementKind.ALLOWS);
        }
        boolean stops = tokens.stream().anyMatch(t -> STOPS.contains(t.word()));
        return stops ? Optional.of(no ? StatementKind.ALLOWS : StatementKind.DEMANDS_STOP) : Optional.empty();
    }
}
