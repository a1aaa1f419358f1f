package dev.rota.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shortens a recipe's deadlines, so that a run with many timeouts finishes in reasonable time. Changes nothing else. */
final class Deadlines {
    private static final Duration PHASE_AT_MOST = Duration.ofSeconds(35);
    private static final Duration ACTION_AT_MOST = Duration.ofSeconds(20);
    private static final Pattern WITHIN = Pattern.compile("^( +)within: (\\d+)(s|m|h)$");
    /** Phase deadlines are indented less than action deadlines. */
    private static final int PHASE_DEPTH = 4;

    private Deadlines() {}

    /** Returns the recipe with its deadlines capped. */
    static String shorten(String recipe) {
        List<String> lines = new ArrayList<>();
        for (String line : recipe.lines().toList()) {
            Matcher found = WITHIN.matcher(line);
            lines.add(found.matches() ? shorten(found) : line);
        }
        return String.join("\n", lines) + "\n";
    }

    private static String shorten(Matcher found) {
        Duration within = Duration.parse("PT" + found.group(2) + found.group(3));
        Duration most = found.group(1).length() == PHASE_DEPTH ? PHASE_AT_MOST : ACTION_AT_MOST;
        Duration kept = within.compareTo(most) < 0 ? within : most;
        return found.group(1) + "within: " + kept.toSeconds() + "s";
    }
}
