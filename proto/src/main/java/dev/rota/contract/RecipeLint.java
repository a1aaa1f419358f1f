package dev.rota.contract;

import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.Problems;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds everything a person should change in the file of a recipe, at once. */
public final class RecipeLint {
    private static final Pattern PLACED = Pattern.compile("(?s)(.*?):(\\d+):(\\d+): (.*)");
    private static final String SUFFIX = ".yaml";

    private RecipeLint() {}

    /**
     * Something to change.
     *
     * @param error the recipe is refused with it; else it is legal, and dangerous
     * @param line from 1; 0 when it is about several files or lines
     * @param column from 1; 0 as for the line
     * @param text what is wrong, and what to write instead
     */
    public record Finding(boolean error, String file, int line, int column, String text) {}

    /** Reads a file as an agent would; what is legal in it and dangerous all the same is told only when nothing else is wrong. */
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

    /** What is legal in a sound recipe, and has gone wrong for others. */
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
