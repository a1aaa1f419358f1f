package dev.rota.contract.internal;

import dev.rota.contract.Recipe;
import dev.rota.contract.Work;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The recipe keys that were introduced after release 1.2.0. A new key becomes a component of this record, so that the public constructors of
 * {@code Recipe} stay as they are.
 *
 * @param hotFixes lists the modules that differ from the installed release
 * @param merge returns what the running product lacks from replaced data
 * @param testsDrained whether the smoke tests and the census work on a drained node
 */
public record RecipeExtensions(
        Optional<TestAccountCommands> testAccount,
        Optional<ErrorPattern> errorLog,
        Optional<Recipe.Query> hotFixes,
        Optional<Work.Run> merge,
        List<NeedlessStep> needless,
        boolean testsDrained) {
    /** For a recipe that uses none of these keys. */
    public static final RecipeExtensions NONE = new RecipeExtensions(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), List.of(), false);

    /**
     * How an agent gets an account of its own.
     *
     * @param test the title of the smoke test that logs in
     * @param create prints the parameters that turn that test on
     * @param when the parameters of the nodes on which users log in
     */
    public record TestAccountCommands(String test, Work.Run create, Work.Run remove, Map<String, String> when) {
        /** Whether users log in on a node with these values. */
        public boolean appliesTo(Map<String, String> values) {
            return when.entrySet().stream()
                    .allMatch(condition ->
                            values.getOrDefault(condition.getKey(), "").matches(condition.getValue()));
        }
    }

    /** The product's log, and the pattern of an error in it. The pattern's groups describe the error. */
    public record ErrorPattern(String file, String pattern) {}

    /**
     * A manual step of the release notes that the nodes' facts can answer.
     *
     * @param pattern matches the whole summary of the step
     * @param when the facts under which it is needless
     * @param above a fact whose version must be higher than all that the step names; empty for none
     */
    public record NeedlessStep(String pattern, SortedMap<String, String> when, String above) {
        private static final Pattern NUMBER = Pattern.compile("\\d+(?:\\.\\d+)*");

        /** The versions that a summary names. */
        public static List<String> versions(String summary) {
            return NUMBER.matcher(summary).results().map(MatchResult::group).toList();
        }
    }
}
