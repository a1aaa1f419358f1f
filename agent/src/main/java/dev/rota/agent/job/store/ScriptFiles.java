package dev.rota.agent.job.store;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Writes a recipe's scripts to files readable by the recipe's user. */
public final class ScriptFiles {
    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwxr-xr-x");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-r--r--");

    private ScriptFiles() {}

    /** The path of each script, by template value name. */
    public static Map<String, String> values(Recipe recipe, DataLayout places) {
        Map<String, String> values = new TreeMap<>();
        recipe.execution()
                .scripts()
                .keySet()
                .forEach(name -> values.put(
                        Values.script(name),
                        places.scripts(recipe.digest()).resolve(name).toString()));
        return values;
    }

    /** Removes the files of all other recipes. */
    public static void retain(List<Recipe> recipes, DataLayout places) throws IOException {
        List<Path> own = recipes.stream().map(r -> places.scripts(r.digest())).toList();
        Path all = own.get(0).resolveSibling("");
        if (Files.isDirectory(all)) {
            try (DirectoryStream<Path> stream = Files.newDirectoryStream(all, entry -> !own.contains(entry))) {
                for (Path old : stream) {
                    FileTrees.delete(old);
                }
            }
        }
    }

    /** Replaces a directory by one with a numbered file for each SQL statement. */
    public static void writeStatements(List<String> statements, Path directory) throws IOException {
        FileTrees.delete(directory);
        DurableFiles.directories(directory, DIRECTORY);
        for (int i = 0; i < statements.size(); i++) {
            writeFile(directory.resolve(String.format(Locale.ROOT, "%04d.sql", i + 1)), statements.get(i) + "\n");
        }
    }

    private static void writeFile(Path file, String text) throws IOException {
        if (!DurableFiles.readText(file).equals(Optional.of(text))) {
            DurableFiles.write(file, text);
        }
        Files.setPosixFilePermissions(file, FILE);
    }

    public static void write(Recipe recipe, Path own) throws IOException {
        if (!recipe.execution().scripts().isEmpty()) {
            DurableFiles.directories(own, DIRECTORY);
        }
        for (Map.Entry<String, String> script : recipe.execution().scripts().entrySet()) {
            writeFile(own.resolve(script.getKey()), script.getValue());
        }
    }
}
