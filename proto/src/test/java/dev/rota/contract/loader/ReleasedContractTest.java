package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recipes written against a release keep working. Never regenerate the files read here. */
class ReleasedContractTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    /** Installed agents and open rollouts name these digests. */
    @Test
    void everyRecipeOfThePreviousReleaseKeepsItsDigest() throws IOException {
        List<String> releases = Files.readAllLines(Path.of("../deploy/lib/releases.txt"));
        String previous = releases.get(releases.size() - 1).split(" ", 2)[0];
        Recipes recipes = Recipes.load(null);

        assertThat(Files.readAllLines(RELEASED.resolve(previous + "/recipes.txt")))
                .isNotEmpty()
                .allSatisfy(line -> {
                    String name = line.split(" ", 2)[0];
                    String digest = line.split(" ", 2)[1];
                    String text = new RecipeArchive().read(name + ".yaml");
                    assertThat(Digest.sha256(text)).isEqualTo(digest);
                    assertThat(recipes.find(name, digest).map(Recipes::text)).hasValue(text);
                    assertThat(recipes.revisions(name))
                            .startsWith(recipes.find(name).orElseThrow());
                });
    }

    /** {@code init --local} names each application's product so, and its agents and open rollouts keep the released digest. */
    @Test
    void aComposeApplicationHasTheRevisionsOfTheGenericRecipe() {
        Recipes recipes = Recipes.load(null);

        assertThat(recipes.revisions("compose"))
                .hasSizeGreaterThan(1)
                .allSatisfy(generic -> assertThat(
                                recipes.find("compose.wiki", generic.digest()).map(Recipe::name))
                        .hasValue("compose.wiki"));
    }

    @Test
    void aCopyOfTheReleasedEjabberdRecipeLoadsWithTheSameDigest(@TempDir Path directory) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(RELEASED.resolve("d9bb2f7/ejabberd.yaml.gz")))) {
            Files.copy(in, directory.resolve("ejabberd.yaml"));
        }

        Recipe recipe = Recipes.load(directory).find("ejabberd").orElseThrow();

        assertThat(Recipes.isBuiltIn(recipe)).isFalse();
        assertThat(recipe.digest()).isEqualTo("5b51574d76f8b81326a0d38a777980a9d9a940a27854614387412e5bca5576c8");
    }
}
