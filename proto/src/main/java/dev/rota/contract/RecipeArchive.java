package dev.rota.contract;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The resource {@code released/N.zip}: the built-in recipes of the Nth release and their Compose script. It never changes. */
final class RecipeArchive implements ScriptReader.Directory {
    private final String name;
    private final String location;

    private RecipeArchive(String name, String location) {
        this.name = name;
        this.location = location;
    }

    static List<RecipeArchive> newestFirst() {
        List<RecipeArchive> archives = new ArrayList<>();
        while (true) {
            String name = "released/" + (archives.size() + 1);
            String location = Recipes.RESOURCES + name + ".zip";
            if (RecipeArchive.class.getResource(location) == null) {
                return archives;
            }
            archives.add(0, new RecipeArchive(name, location));
        }
    }

    /** What precedes a file's name in a recipe's source. */
    String prefix() {
        return name + "/";
    }

    Optional<String> find(String file) {
        try (ZipInputStream zip = new ZipInputStream(RecipeArchive.class.getResourceAsStream(location))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(file)) {
                    return Optional.of(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException(location + " cannot be read", e);
        }
    }

    @Override
    public String read(String file) {
        return find(file).orElseThrow(() -> new IllegalStateException(file + " is missing from " + location));
    }

    @Override
    public Optional<String> composeScript() {
        return Optional.of(read(Compose.SCRIPT));
    }
}
