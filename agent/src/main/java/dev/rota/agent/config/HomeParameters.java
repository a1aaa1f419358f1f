package dev.rota.agent.config;

import dev.rota.agent.exec.RunAs;
import dev.rota.contract.recipe.Parameter;
import dev.rota.contract.recipe.Parameters;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.Problems;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Expands a leading {@code ~/} in recipe parameters to the home directory of the recipe's user, as that user's shell would. */
public final class HomeParameters {
    private HomeParameters() {}

    /** Returns the configured values, expanded, together with the defaults that needed expansion. */
    public static Map<String, String> expand(
            Recipe recipe, String node, Map<String, String> configured, UnaryOperator<String> at, Problems problems) {
        Map<String, String> values = new LinkedHashMap<>(configured);
        for (Parameter parameter : recipe.parameters().values()) {
            if (parameter.secret()) {
                continue;
            }
            String name = parameter.name();
            String written =
                    configured.getOrDefault(name, parameter.defaultValue().orElse(""));
            if (written.equals("~") && configured.containsKey(name)) {
                problems.add(at.apply(name), "'~' may mean no value or the home directory; write \"\" or ~/");
            } else if (written.startsWith("~/")) {
                Map<String, String> all = Parameters.resolve(recipe, node, values, at, problems);
                try {
                    String home = RunAs.user(Settings.user(recipe, node, all)).home();
                    values.put(name, home + all.getOrDefault(name, written).substring(1));
                } catch (IOException e) {
                    problems.add(at.apply(name), "cannot expand ~: " + e.getMessage());
                }
            }
        }
        return values;
    }
}
