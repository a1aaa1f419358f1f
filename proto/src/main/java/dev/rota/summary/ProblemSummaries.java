package dev.rota.summary;

import dev.rota.wire.operator.v1.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Shortens a cluster's problems for an overview. */
public final class ProblemSummaries {
    private static final int MAX_LINES = 4;

    private ProblemSummaries() {}

    /** The lines of the first problems, and one for the others. */
    public static List<String> shortened(List<Problem> problems, Function<Problem, String> line) {
        List<String> lines =
                new ArrayList<>(problems.stream().limit(MAX_LINES).map(line).toList());
        if (problems.size() > MAX_LINES) {
            lines.add("'rota doctor " + problems.get(0).getCluster() + "' lists " + (problems.size() - MAX_LINES)
                    + " more");
        }
        return lines;
    }
}
