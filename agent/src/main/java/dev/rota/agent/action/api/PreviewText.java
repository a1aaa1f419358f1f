package dev.rota.agent.action.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats commands, variables and expectations for action previews. */
public final class PreviewText {
    private static final String PLAIN = "[A-Za-z0-9_@%+=:,./-]+";

    private PreviewText() {}

    public static List<String> answers(List<String> expect, List<String> reject) {
        List<String> lines = new ArrayList<>();
        expect.forEach(pattern -> lines.add("must match " + OutputExpectations.readable(pattern)));
        reject.forEach(pattern -> lines.add("must not match " + OutputExpectations.readable(pattern)));
        return lines;
    }

    public static List<String> variables(String word, Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(e -> word + " " + e.getKey() + "=" + quoted(e.getValue()))
                .toList();
    }

    public static String numbers(List<Integer> numbers) {
        return String.join(", ", numbers.stream().map(String::valueOf).toList());
    }

    public static String command(List<String> words) {
        return String.join(" ", words.stream().map(PreviewText::quoted).toList());
    }

    /** Quotes a word for the shell if necessary. */
    public static String quoted(String word) {
        return word.matches(PLAIN) ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
