package dev.rota.contract.loader;

import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Records a release's recipes in the working directory, for {@code deploy/release.sh}. */
public final class ContractRecorder {
    private ContractRecorder() {}

    public static void main(String[] args) throws IOException {
        Path directory = Files.createDirectory(Path.of("recipes"));
        Recipes recipes = Recipes.load(null);
        List<String> digests = new ArrayList<>();
        for (Recipe recipe : recipes.all()) {
            Files.writeString(directory.resolve(recipe.name() + ".yaml"), Recipes.text(recipe));
            digests.add(recipe.name() + " " + recipe.digest());
            String compose = recipe.execution().scripts().get(Compose.SCRIPT);
            if (compose != null) {
                Files.writeString(directory.resolve(Compose.SCRIPT), compose);
            }
        }
        Files.write(Path.of("recipes.txt"), digests);
    }
}
