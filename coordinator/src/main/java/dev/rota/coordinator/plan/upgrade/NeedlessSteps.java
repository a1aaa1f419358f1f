package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules.NeedlessStep;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.notes.action.OperatorAction;
import dev.rota.coordinator.plan.FactValues;
import java.util.List;
import java.util.Map;

/** Decides from the nodes' facts that a task in the release notes does not apply. A fact that is unknown decides nothing. */
final class NeedlessSteps {
    /** The value of a version fact for software that the installation does not use. */
    private static final String UNUSED = "none";

    private NeedlessSteps() {}

    static boolean include(Recipe recipe, OperatorAction action, Map<String, String> facts) {
        return recipe.upgrades().needless().stream()
                .filter(rule -> action.summary().matches(rule.pattern()))
                .anyMatch(rule -> holds(rule, action.summary(), facts));
    }

    private static boolean holds(NeedlessStep rule, String summary, Map<String, String> facts) {
        boolean conditionsHold = rule.when().entrySet().stream()
                .allMatch(condition -> facts.containsKey(condition.getKey())
                        && FactValues.of(condition.getKey(), condition.getValue())
                                .containsAll(FactValues.of(condition.getKey(), facts.get(condition.getKey()))));
        return conditionsHold && (rule.above().isEmpty() || isAbove(facts.getOrDefault(rule.above(), ""), summary));
    }

    private static boolean isAbove(String fact, String summary) {
        List<String> named = NeedlessStep.versions(summary);
        return fact.equals(UNUSED)
                || (!named.isEmpty() && named.stream().allMatch(series -> isAboveSeries(fact, series)));
    }

    /** 8.0.30 is not above 8.0. */
    private static boolean isAboveSeries(String fact, String series) {
        boolean higher = Version.tryParse(fact)
                        .flatMap(own -> Version.tryParse(series).map(own::compareTo))
                        .orElse(0)
                > 0;
        return higher && !fact.startsWith(series + ".");
    }
}
