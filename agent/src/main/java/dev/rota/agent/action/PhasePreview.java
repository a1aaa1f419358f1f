package dev.rota.agent.action;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.OutputExpectations;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.action.observe.ConditionEvaluator;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.yaml.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Describes the actions a phase would run on this node and evaluates their skip conditions. Changes nothing. */
public final class PhasePreview {
    private static final Duration LOOK = Duration.ofSeconds(12);

    private final StepContext context;
    private final ActionDispatcher actions = new ActionDispatcher();
    private final ConditionEvaluator conditions;
    private final Set<String> unknown;

    /**
     * Creates a preview with the values of a context.
     *
     * @param unknown names of values that are not known yet; conditions that use them are not evaluated
     */
    public PhasePreview(StepContext context, Set<String> unknown) {
        this.context = context;
        this.conditions = new ConditionEvaluator(context);
        this.unknown = Set.copyOf(unknown);
    }

    /** The phase's actions in order, each with whether it would be skipped. */
    public List<String> lines(PhaseSpec phase) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        int number = 1;
        for (ActionSpec action : phase.actions()) {
            lines.add(number + ". " + context.values().text(action.title()) + "  (within "
                    + Units.format(action.within()) + ")");
            List<String> work = actions.preview(context.values().work(action.work()));
            work.forEach(line -> add(lines, line.equals(work.get(0)) ? "   " : "     ", line));
            unless(action.unless(), lines);
            for (Condition condition : action.until()) {
                add(lines, "   ", "until " + text(condition));
            }
            for (Condition condition : action.alive()) {
                add(lines, "   ", "as long as " + text(condition));
            }
            number++;
        }
        return lines;
    }

    private void unless(List<Condition> all, List<String> lines) throws InterruptedException {
        boolean done = !all.isEmpty();
        for (Condition condition : all) {
            String answer;
            if (isUnknown(condition)) {
                answer = "not checked: a value is unknown";
                done = false;
            } else {
                ConditionEvaluator.Answer now =
                        conditions.evaluate(context.values().condition(condition), Deadline.in(LOOK, context.clock()));
                answer = (now.holds() ? "passes now: " : "fails now: ") + now.found();
                done &= now.holds();
            }
            add(lines, "   ", "unless " + text(condition));
            add(lines, "     ", answer);
        }
        if (done) {
            lines.add("   => already done, would be skipped");
        }
    }

    private boolean isUnknown(Condition condition) {
        return unknown.stream().anyMatch(name -> TemplateExpander.uses(condition, name));
    }

    private String text(Condition condition) {
        return OutputExpectations.readable(context.values().condition(condition).describe());
    }

    private static void add(List<String> lines, String indentation, String text) {
        text.lines().forEach(line -> lines.add((indentation + line).stripTrailing()));
    }
}
