package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** The questions that precede a stop: who votes, and whether the product can spare this node. */
public final class StopChecks {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int MAX_OBJECTION = 2_000;
    private static final int MAX_PROBLEM = 500;

    private StopChecks() {}

    /** The answer of the query {@code voters}: either the names, or why there are none. Both are empty without such a query. */
    public record Voters(Optional<SortedSet<String>> names, Optional<String> problem) {}

    /** Runs the recipe's query {@code voters}. */
    public static Voters voters(StepContext context) throws InterruptedException {
        if (context.recipe().availability().voters().isEmpty()) {
            return new Voters(Optional.empty(), Optional.empty());
        }
        try {
            return new Voters(
                    Optional.of(new ProductQueries(context).voters(Deadline.in(LIMIT, context.clock()))),
                    Optional.empty());
        } catch (ActionFailure e) {
            return new Voters(
                    Optional.empty(), Optional.of(ProductObserver.cut("voters: " + e.message(), MAX_PROBLEM)));
        }
    }

    /** The {@code ok_to_stop} conditions that do not hold; empty if all do. */
    public static String objection(StepContext context) throws InterruptedException {
        List<String> missing = new ConditionEvaluator(context)
                .allMissing(context.recipe().availability().okToStop(), Deadline.in(LIMIT, context.clock()));
        return ProductObserver.cut(String.join("; ", missing), MAX_OBJECTION);
    }
}
