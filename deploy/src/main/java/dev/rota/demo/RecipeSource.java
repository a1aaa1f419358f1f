package dev.rota.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a built-in recipe from the source tree, for test rigs that change it. They do not have Rota's classes. */
public final class RecipeSource {
    private static final Pattern SCRIPT_FILE = Pattern.compile("( {2}[\\w-]+): \\{file: (\\S+)}");

    private RecipeSource() {}

    /** The recipe's text with its script files inlined. */
    public static String read(Path repository, String product) throws IOException {
        Path recipes = repository.resolve("proto/src/main/resources/dev/rota/recipes");
        StringBuilder text = new StringBuilder();
        for (String line : Files.readAllLines(recipes.resolve(product + ".yaml"))) {
            Matcher file = SCRIPT_FILE.matcher(line);
            if (file.matches()) {
                String script = Files.readString(recipes.resolve(file.group(2)));
                text.append(file.group(1)).append(": |\n").append(script.replaceAll("(?m)^(?=.)", "    "));
            } else {
                text.append(line).append('\n');
            }
        }
        return text.toString();
    }
}
