package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.action.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the product's modules using the recipe's query. */
public final class ModuleQuery {
    /** Longer than the observation timeout, because comparing all modules of two releases is slow. */
    public static final Duration LIMIT = Duration.ofMinutes(1);

    private static final List<String> GROUPS =
            List.of("name", "loaded", "installed", "offered", "change", "detail", "listed", "owner", "undo");
    private static final Pattern ERROR = Pattern.compile("^error: (.+)\\s*\\z", Pattern.MULTILINE);
    private static final Pattern PROBLEM = Pattern.compile("^problem: (.+)$", Pattern.MULTILINE);

    private ModuleQuery() {}

    /**
     * The result of the module query.
     *
     * @param modules the matched groups of the recipe's pattern for each module; {@code name} is always present
     * @param problems one sentence for each thing that could not be determined
     */
    public record Answer(List<Map<String, String>> modules, List<String> problems) {}

    /** Runs the query. Fails if the product does not respond. */
    public static Answer ask(StepContext context, Query list, Deadline deadline)
            throws ActionFailure, InterruptedException {
        String text = output(context, list, deadline);
        Pattern pattern = Pattern.compile(context.values().pattern(list.pattern()), Pattern.MULTILINE);
        List<Map<String, String>> modules = new ArrayList<>();
        Matcher found = pattern.matcher(text);
        while (found.find()) {
            modules.add(groups(found));
        }
        List<String> problems = new ArrayList<>();
        Matcher problem = PROBLEM.matcher(text);
        while (problem.find()) {
            problems.add(problem.group(1).strip());
        }
        return new Answer(modules, problems);
    }

    /** A script's final {@code error:} line replaces the general message, in which the cause would be cut off. */
    private static String output(StepContext context, Query list, Deadline deadline)
            throws ActionFailure, InterruptedException {
        try {
            return new ProductQueries(context).answer(list, deadline, LIMIT, "the modules");
        } catch (ActionFailure e) {
            Matcher error = ERROR.matcher(e.output());
            throw error.find() ? new ActionFailure(e.code(), error.group(1), e.output()) : e;
        }
    }

    private static Map<String, String> groups(Matcher found) {
        Map<String, String> groups = new TreeMap<>();
        for (String name : GROUPS) {
            group(found, name).ifPresent(text -> groups.put(name, text.strip()));
        }
        return groups;
    }

    /** Java 17 cannot list the groups of a pattern. */
    private static Optional<String> group(Matcher found, String name) {
        try {
            return Optional.ofNullable(found.group(name));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
