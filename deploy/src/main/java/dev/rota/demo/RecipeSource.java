package dev.rota.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a built-in recipe from the source tree, for test rigs that change it. They do not have Rota's classes. */
public final class RecipeSource {
    private static final String INCLUDE = ": !include ";

    private RecipeSource() {}

    /** The recipe's text with its script files inlined. */
    public static String read(Path repository, String product) throws IOException {
        Path recipes = repository.resolve("proto/src/main/resources/dev/rota/recipes");
        StringBuilder text = new StringBuilder();
        for (String line : Files.readAllLines(recipes.resolve(product + ".yaml"))) {
            String[] parts = line.split(INCLUDE, 2);
            text.append(parts[0]);
            if (parts.length == 2) {
                String script = Files.readString(recipes.resolve(parts[1]));
                text.append(": |\n").append(script.indent(4));
            } else {
                text.append('\n');
            }
        }
        return text.toString();
    }
}
