package dev.rota.agent.action;

import dev.rota.contract.Condition;
import dev.rota.contract.Recipe;
import dev.rota.contract.yaml.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Says what a phase would do on this node, and asks the conditions that decide it. Changes nothing. */
public final class Preview {
    private static final Duration LOOK = Duration.ofSeconds(12);

    private final Context context;
    private final Actions actions = new Actions();
    private final Conditions conditions;
    private final Set<String> unknown;

    /**
     * Uses the values of a context.
     *
     * @param unknown names of values that nobody knows now; what depends on them is not asked
     */
    public Preview(Context context, Set<String> unknown) {
        this.context = context;
        this.conditions = new Conditions(context);
        this.unknown = Set.copyOf(unknown);
    }

    /** The phase's actions in order, each with whether it would be skipped. */
    public List<String> lines(Recipe.PhaseSpec phase) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        int number = 1;
        for (Recipe.Action action : phase.actions()) {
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
                answer = "not asked: a value is not known";
                done = false;
            } else {
                Conditions.Answer now =
                        conditions.ask(context.values().condition(condition), Deadline.in(LOOK, context.clock()));
                answer = (now.holds() ? "holds now: " : "does not hold now: ") + now.found();
                done &= now.holds();
            }
            add(lines, "   ", "unless " + text(condition));
            add(lines, "     ", answer);
        }
        if (done) {
            lines.add("   => is done already, and would be skipped");
        }
    }

    private boolean isUnknown(Condition condition) {
        return unknown.stream().anyMatch(name -> Expansion.uses(condition, name));
    }

    private String text(Condition condition) {
        return Expectations.readable(context.values().condition(condition).describe());
    }

    private static void add(List<String> lines, String indentation, String text) {
        text.lines().forEach(line -> lines.add((indentation + line).stripTrailing()));
    }
}
