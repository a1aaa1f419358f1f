package dev.rota.contract.loader;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.input.InputFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Loads recipes and enforces every rule of {@code deploy/doc/reference/recipes.md}. */
public final class RecipeLoader {
    static final int MAX_BYTES = 1024 * 1024;

    private RecipeLoader() {}

    /**
     * Loads a recipe from its text; the digest is that of the text's UTF-8 bytes.
     *
     * @param sourceName the file's name, for messages
     * @throws ConfigException listing every problem with file, line and column
     */
    public static Recipe load(String text, String sourceName) {
        return load(text, sourceName, path -> {
            throw new IOException("this recipe was not read from a directory");
        });
    }

    static Recipe load(String text, String sourceName, ScriptReader.Directory directory) {
        YamlNode root = YamlDocument.parse(text, sourceName);
        Recipe recipe = new RecipeReader(root).read(text, sourceName, directory);
        root.problems().throwIfAny();
        return recipe;
    }

    /**
     * Loads a recipe from a UTF-8 file and the script files it names, at most 1 MB together. The digest covers all of them.
     *
     * @throws ConfigException listing every problem, also when the file cannot be read
     */
    public static Recipe load(Path file) {
        return load(text(file), file.toString(), path -> script(file, path));
    }

    /** Reads the text of a recipe file. */
    static String text(Path file) {
        try {
            return read(file);
        } catch (IOException e) {
            throw new ConfigException(file + ":1:1", String.valueOf(e.getMessage()), e);
        }
    }

    private static String script(Path recipe, String path) throws IOException {
        Path relative;
        try {
            relative = Path.of(path).normalize();
        } catch (InvalidPathException e) {
            throw new IOException("not a valid path: " + e.getReason(), e);
        }
        if (relative.isAbsolute() || relative.startsWith("..")) {
            throw new IOException("the path must be relative and stay inside the recipe's directory");
        }
        Path file = recipe.resolveSibling(relative);
        if (Files.exists(file)) {
            Path target = file.toRealPath();
            if (!target.startsWith(recipe.resolveSibling(".").toRealPath())) {
                throw new IOException("a link leads out of the recipe's directory, to " + target);
            }
            if (!Files.isRegularFile(target)) {
                throw new IOException("this is not a regular file");
            }
        }
        return read(file);
    }

    private static String read(Path file) throws IOException {
        try {
            return InputFiles.verbatimText(file, MAX_BYTES);
        } catch (FileSystemException e) {
            throw new IOException(e.getReason(), e);
        }
    }
}
