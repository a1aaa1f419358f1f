package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Text;
import java.util.List;

/** Shortens the lists of a plan's summary. */
public final class Abbreviations {
    private static final int NAMES = 8;

    private Abbreviations() {}

    /** How many of {@code size} items to show. One too many is shown too, since the notice would take its line. */
    static int shown(int size, int limit, boolean complete) {
        return complete || size <= limit + 1 ? size : limit;
    }

    static void addOmitted(int indent, int count, String noun, Text text) {
        if (count > 0) {
            text.paragraph(indent, "... " + count + " more " + noun + "; --explain shows them");
        }
    }

    /** {@code n1, n2, n3}, or the first few and a count. */
    public static String names(List<String> names, boolean complete) {
        int shown = shown(names.size(), NAMES, complete);
        return String.join(", ", names.subList(0, shown))
                + (shown == names.size() ? "" : " and " + (names.size() - shown) + " more");
    }
}
