import dev.rota.contract.Recipe;
import dev.rota.contract.Recipes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the built-in recipes and the Compose script into the working directory, and prints each recipe's name and digest. */
final class RecipeRecorder {
    public static void main(String[] args) throws IOException {
        Recipes recipes = Recipes.load(null);
        for (Recipe recipe : recipes.all()) {
            Files.writeString(Path.of(recipe.name() + ".yaml"), Recipes.text(recipe));
            System.out.println(recipe.name() + " " + recipe.digest());
        }
        Recipe compose = recipes.find(Recipes.COMPOSE).orElseThrow();
        Files.writeString(Path.of("rota-compose"), compose.scripts().get("rota-compose"));
    }
}
