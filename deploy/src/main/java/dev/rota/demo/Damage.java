package dev.rota.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A copy of a recipe that corrupts new module files on one node between their installation and loading, as a failing disk would. No earlier
 * check can detect that.
 */
final class Damage {
    private static final Pattern LOAD =
            Pattern.compile("(?m)^ {4}reload:\\n(?: {6}(?:within|estimate): .*\\n)* {6}do:\\n");
    private static final String ACTION = """
                    - title: a disk fails
                      run:
                        - sh
                        - -c
                        - |
                          [ "$0" = "$(cat "$1" 2>/dev/null)" ] || exit 0
                          find "$2/" -name reloads -prune -o -name '*.beam' -newer "$1" -exec truncate -s 0 {} +
                        - "${node.name}"
                        - "%s"
                        - "${root}"
            """;

    private final Path directory;

    /** Writes the recipe of a product whose modules are BEAM files. */
    Damage(Path repository, Path directory, String product) throws IOException {
        this.directory = Files.createDirectories(directory.resolve("damage"));
        String recipe = RecipeSource.read(repository, product);
        Matcher load = LOAD.matcher(recipe);
        if (!load.find()) {
            throw new IOException("the recipe " + product + " has no phase that loads modules");
        }
        Files.writeString(
                Files.createDirectories(recipes()).resolve(product + ".yaml"),
                recipe.substring(0, load.end()) + ACTION.formatted(mark()) + recipe.substring(load.end()));
    }

    /** The directory with the recipe. */
    Path recipes() {
        return directory.resolve("recipes");
    }

    /** Corrupts the files installed on that node from now on. */
    void on(String node) throws IOException {
        Files.writeString(mark(), node);
    }

    private Path mark() {
        return directory.resolve("node");
    }
}
