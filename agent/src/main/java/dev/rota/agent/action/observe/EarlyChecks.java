package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Work;
import dev.rota.contract.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Runs the actions of the phase {@code check} that a recipe lists under {@code doctor}, outside a rollout. */
public final class EarlyChecks {
    private static final int MAX_FAILURES = 32;
    private static final int MAX_CAUSE = 500;

    private EarlyChecks() {}

    /** Runs them in parallel, each once, and describes those that fail or miss the deadline. */
    public static List<String> failures(StepContext context, ExecutorService pool, Deadline deadline)
            throws InterruptedException {
        List<ActionSpec> actions = context.recipe().monitoring().doctor().stream()
                .filter(context.values()::applies)
                .toList();
        List<Future<Optional<String>>> results = pool.invokeAll(actions.stream()
                .<Callable<Optional<String>>>map(action -> () -> failure(action, context, deadline))
                .toList());
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < actions.size(); i++) {
            String title = "'" + actions.get(i).title() + "': ";
            try {
                results.get(i).get().ifPresent(cause -> failures.add(title + cause));
            } catch (ExecutionException e) {
                failures.add(title + "it could not run: " + e.getMessage());
            }
        }
        return failures.stream()
                .limit(MAX_FAILURES)
                .map(text -> Text.shorten(text, MAX_CAUSE))
                .toList();
    }

    private static Optional<String> failure(ActionSpec action, StepContext context, Deadline deadline)
            throws InterruptedException {
        ConditionEvaluator evaluator =
                new ConditionEvaluator(context, new ProductQueries(context, deadline.remaining()));
        if (!action.unless().isEmpty()
                && evaluator.missing(action.unless(), deadline).isEmpty()) {
            return Optional.empty();
        }
        List<Condition> conditions = new ArrayList<>(action.until());
        if (action.work() instanceof Work.Run run) {
            conditions.add(0, new Condition.CommandAnswers(run));
        } else if (action.work() instanceof Work.Http http) {
            conditions.add(0, new Condition.HttpAnswers(http));
        }
        return evaluator.missing(conditions, deadline).map(ConditionEvaluator.Answer::found);
    }
}
