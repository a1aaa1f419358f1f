package dev.rota.agent.action.api;

import dev.rota.internal.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats commands, variables and expectations for action previews. */
public final class PreviewText {

    private PreviewText() {}

    public static List<String> answers(List<String> expect, List<String> reject) {
        List<String> lines = new ArrayList<>();
        expect.forEach(pattern -> lines.add("must match " + OutputExpectations.readable(pattern)));
        reject.forEach(pattern -> lines.add("must not match " + OutputExpectations.readable(pattern)));
        return lines;
    }

    public static List<String> variables(String word, Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(e -> word + " " + e.getKey() + "=" + ShellWords.quote(e.getValue()))
                .toList();
    }

    public static String numbers(List<Integer> numbers) {
        return String.join(", ", numbers.stream().map(String::valueOf).toList());
    }
}
