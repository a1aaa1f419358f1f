package dev.rota.coordinator.plan.rehearsal;

import dev.rota.coordinator.domain.plan.ManualStep;
import java.util.ArrayList;
import java.util.List;

/**
 * Extracts the SQL statements from the manual steps of a plan. Stored plans record the count and the dialect only in a step's title, so
 * the title of such a step is a stored format and must not be reworded.
 */
final class ManualSql {
    /** Excludes the titles of conditional or truncated steps. */
    private static final String TITLE = "run \\d{1,6} SQL statements?( \\([^():]+\\))?";

    private ManualSql() {}

    /** A plan that does not know the cluster's database lists alternatives, of which at most one can run. */
    static boolean oneDialect(List<ManualStep> steps) {
        List<String> labels = steps.stream()
                .map(ManualStep::title)
                .filter(title -> title.matches(TITLE) && title.endsWith(")"))
                .map(title -> title.substring(title.indexOf('(') + 1, title.length() - 1))
                .distinct()
                .toList();
        return labels.stream().map(label -> label.split(",", -1)[0]).distinct().count() <= 1
                && labels.stream().filter(label -> label.contains(",")).count() <= 1;
    }

    /** The statements without delimiters; empty unless all of them can be run as they are written. */
    static List<String> statements(ManualStep step) {
        if (!step.title().matches(TITLE) || step.lines().stream().anyMatch(ManualSql::doubtful)) {
            return List.of();
        }
        List<String> statements = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (String line : step.lines()) {
            if (line.endsWith(";")) {
                statements.add(text + line.substring(0, line.length() - 1));
                text.setLength(0);
            } else {
                text.append(line).append('\n');
            }
        }
        // The body of a procedure has delimiters of its own.
        return step.title().startsWith("run " + statements.size() + " ") ? List.copyOf(statements) : List.of();
    }

    /** The planner's comments mark statements that an operator must review. A client may read a backslash as a meta-command. */
    private static boolean doubtful(String line) {
        return line.startsWith("-- not run by Rota") || line.startsWith("-- line ") || line.contains("\\");
    }
}
