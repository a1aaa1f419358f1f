package dev.rota.coordinator.domain.monitoring;

import dev.rota.contract.recipe.Monitoring.TestAccountCommands;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Says where the recipe's login test would not notice a lock-out. */
public final class LoginCoverage {
    private LoginCoverage() {}

    /** The sentence for the nodes on which the test is off. Empty if there are none, or the recipe has no such test. */
    public static Optional<String> off(Recipe recipe, String cluster, Collection<NodeObservation> nodes) {
        return sentence(
                        recipe,
                        nodes,
                        (test, o) -> !o.smoke().orElseThrow().tests().contains(test))
                .map(begin -> begin + "; 'rota nodes test-account " + cluster + "' turns that on");
    }

    /** The same, or else for the nodes on which it already fails, if the rollout tolerates that. */
    public static Optional<String> untested(
            Recipe recipe, String cluster, Collection<NodeObservation> nodes, Predicate<BaselineProblem> tolerated) {
        return off(recipe, cluster, nodes)
                .or(() -> sentence(
                                recipe,
                                nodes,
                                (test, o) -> BaselineProblem.smoke(o).stream()
                                        .anyMatch(f -> f.test().equals(test) && tolerated.test(f)))
                        .map(begin -> begin
                                + ", because that test was failing when the plan was made; 'rota nodes test-account "
                                + cluster + "' repairs a deleted account"));
    }

    private static Optional<String> sentence(
            Recipe recipe, Collection<NodeObservation> nodes, BiPredicate<String, NodeObservation> lacks) {
        Optional<String> test = recipe.monitoring().testAccount().map(TestAccountCommands::test);
        List<String> without = nodes.stream()
                .filter(o -> test.isPresent()
                        && o.smoke()
                                .filter(report -> !report.withoutLogins() && lacks.test(test.get(), o))
                                .isPresent())
                .map(NodeObservation::node)
                .sorted()
                .toList();
        if (without.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "logins are not tested" + (without.size() == nodes.size() ? "" : " on " + NameLists.text(without)));
    }
}
