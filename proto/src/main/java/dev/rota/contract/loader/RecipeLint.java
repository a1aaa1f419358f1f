package dev.rota.contract.loader;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.Problems;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds all errors and warnings in a recipe file in one pass. */
public final class RecipeLint {
    private static final Pattern PLACED = Pattern.compile("(?s)(.*?):(\\d+):(\\d+): (.*)");
    private static final String SUFFIX = ".yaml";

    private RecipeLint() {}

    /**
     * An error or warning.
     *
     * @param error true if it makes the recipe invalid; false for a valid but risky construct
     * @param line from 1; 0 if the finding covers several files or lines
     * @param column from 1; 0 as for the line
     * @param text the problem and its fix
     */
    public record Finding(boolean error, String file, int line, int column, String text) {}

    /** Loads a file as an agent would. Warnings are reported only if there are no errors. */
    public static List<Finding> check(Path file) {
        try {
            Recipe recipe = RecipeLoader.load(file);
            String name = recipe.name() + SUFFIX;
            if (!String.valueOf(file.getFileName()).equals(name)) {
                return List.of(new Finding(
                        true,
                        file.toString(),
                        1,
                        1,
                        "recipe '" + recipe.name() + "' must be in a file named '" + name
                                + "'; rename the file, or change 'recipe'"));
            }
            return warnings(recipe, RecipeLoader.text(file), file.toString());
        } catch (ConfigException e) {
            return String.valueOf(e.getMessage())
                    .lines()
                    .map(line -> finding(true, line, file.toString()))
                    .toList();
        }
    }

    /** The risky constructs in a valid recipe. */
    static List<Finding> warnings(Recipe recipe, String text, String source) {
        YamlNode root = YamlDocument.parse(text, source);
        Problems problems = new Problems();
        new RecipeWarnings(recipe, root.map(), problems).find();
        new SecretWarnings(recipe, problems).find(root.map());
        return problems.lines().stream()
                .map(line -> finding(false, line, source))
                .toList();
    }

    private static Finding finding(boolean error, String line, String source) {
        Matcher placed = PLACED.matcher(line);
        return placed.matches()
                ? new Finding(
                        error,
                        placed.group(1),
                        Integer.parseInt(placed.group(2)),
                        Integer.parseInt(placed.group(3)),
                        placed.group(4))
                : new Finding(error, source, 0, 0, line);
    }
}
