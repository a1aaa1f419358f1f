package dev.rota.contract.loader;

import dev.rota.contract.recipe.Parameter;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Template;
import dev.rota.contract.yaml.Problems;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the places where a recipe exposes a secret. */
final class SecretWarnings {
    private static final Pattern SECRET_NAME = Pattern.compile(
            "(.*[_-])?(pass|pwd?|auth|authorization|cookie|credentials?|webhook|(api|access|private|secret)[_-]?key)"
                    + "|.*(password|passwd|passphrase|secret|token)");

    /** The keys whose lists become command lines. */
    private static final Set<String> COMMANDS = Set.of("run", "start", "program");

    private final Recipe recipe;
    private final Problems warnings;

    SecretWarnings(Recipe recipe, Problems warnings) {
        this.recipe = recipe;
        this.warnings = warnings;
    }

    void find(YamlMap root) {
        root.get("parameters")
                .map(YamlNode::map)
                .ifPresent(declared -> recipe.parameters().values().forEach(p -> parameter(p, declared)));
        commands(root);
    }

    private void parameter(Parameter parameter, YamlMap declared) {
        String name = parameter.name();
        YamlMap own = declared.require(name).map();
        if (SECRET_NAME.matcher(name).matches() && !own.has("secret")) {
            warnings.add(
                    declared.at(name),
                    "parameter '" + name + "' looks like a secret, and its value can reach logs and viewers; add"
                            + " 'secret: true', or 'secret: false' if it is none");
        }
        String fixed = parameter.defaultValue().orElse("");
        if (parameter.secret() && !fixed.isEmpty() && Template.names(fixed).isEmpty()) {
            warnings.add(
                    own.at("default"),
                    "everyone who can read the recipe sees the default of the secret '" + name
                            + "'; set the value in the agent's configuration");
        }
    }

    private void commands(YamlMap map) {
        for (String key : map.keys()) {
            YamlNode value = map.require(key);
            if (value.isMap()) {
                commands(value.map());
            } else if (value.isList() && COMMANDS.contains(key)) {
                value.list().forEach(this::argument);
            } else if (value.isList()) {
                value.list().stream().filter(YamlNode::isMap).forEach(item -> commands(item.map()));
            }
        }
    }

    private void argument(YamlNode word) {
        Template.names(word.string()).stream()
                .filter(this::holdsSecret)
                .forEach(name -> warnings.add(
                        word.at(),
                        "'${" + name + "}' puts a secret on a command line, which every user of the node can read;"
                                + " pass it in 'env' or 'stdin'"));
    }

    /** Also true of a parameter whose default uses a secret. */
    private boolean holdsSecret(String name) {
        Parameter parameter = recipe.parameters().get(name);
        return parameter != null
                && (parameter.secret()
                        || Template.names(parameter.defaultValue().orElse("")).stream()
                                .anyMatch(this::holdsSecret));
    }
}
