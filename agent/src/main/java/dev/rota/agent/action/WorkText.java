package dev.rota.agent.action;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Work in full, for a person who wants to know what would be done; its values are put in. */
final class WorkText {
    private static final String PLAIN = "[A-Za-z0-9_@%+=:,./-]+";

    private WorkText() {}

    static List<String> answers(List<String> expect, List<String> reject) {
        List<String> lines = new ArrayList<>();
        expect.forEach(pattern -> lines.add("must say " + Expectations.readable(pattern)));
        reject.forEach(pattern -> lines.add("must not say " + Expectations.readable(pattern)));
        return lines;
    }

    static List<String> variables(String word, Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(e -> word + " " + e.getKey() + "=" + quoted(e.getValue()))
                .toList();
    }

    static String numbers(List<Integer> numbers) {
        return String.join(", ", numbers.stream().map(String::valueOf).toList());
    }

    static String command(List<String> words) {
        return String.join(" ", words.stream().map(WorkText::quoted).toList());
    }

    /** As a shell would need it to be written. */
    static String quoted(String word) {
        return word.matches(PLAIN) ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
