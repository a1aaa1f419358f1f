package dev.rota.contract.loader;

import dev.rota.contract.recipe.Compose;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The resource {@code previous.zip}: the built-in recipes of the previous release, and their Compose script. */
final class RecipeArchive implements ScriptReader.Directory {
    /** What precedes a file's name in a recipe's source. */
    static final String PREFIX = "previous/";

    private static final String LOCATION = Recipes.RESOURCES + "previous.zip";

    Optional<String> find(String file) {
        try (ZipInputStream zip = new ZipInputStream(RecipeArchive.class.getResourceAsStream(LOCATION))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(file)) {
                    return Optional.of(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException(LOCATION + " cannot be read", e);
        }
    }

    @Override
    public String read(String file) {
        return find(file).orElseThrow(() -> new IllegalStateException(file + " is missing from " + LOCATION));
    }

    @Override
    public Optional<String> composeScript() {
        return Optional.of(read(Compose.SCRIPT));
    }
}
