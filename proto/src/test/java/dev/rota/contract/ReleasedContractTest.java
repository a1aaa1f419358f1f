package dev.rota.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Recipes written against a release keep working. Never regenerate the files read here. */
class ReleasedContractTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    static List<String> releases() throws IOException {
        return Files.readAllLines(Path.of("../deploy/lib/releases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    /** Stored plans and installed agents name these digests. */
    @ParameterizedTest
    @MethodSource("releases")
    void everyRecipeKeepsItsDigest(String release) throws IOException {
        Recipes recipes = Recipes.load(null);
        List<RecipeArchive> archives = RecipeArchive.newestFirst();
        RecipeArchive archive = archives.get(releases().size() - 1 - releases().indexOf(release));

        assertThat(Files.readAllLines(RELEASED.resolve(release + "/recipes.txt")))
                .isNotEmpty()
                .allSatisfy(line -> {
                    String name = line.split(" ", 2)[0];
                    String digest = line.split(" ", 2)[1];
                    String text = archive.read(name + ".yaml");
                    assertThat(Digest.sha256(text)).isEqualTo(digest);
                    assertThat(recipes.find(name, digest).map(Recipes::text)).hasValue(text);
                    assertThat(recipes.revisions(name))
                            .startsWith(recipes.find(name).orElseThrow());
                });
    }

    /** An argument that the frozen script ignores could make Rota trust a restore to keep what it replaces. */
    @Test
    void aReleasedRevisionCallsItsOwnComposeScriptAsItsReleaseDid() {
        List<RecipeArchive> archives = RecipeArchive.newestFirst();
        RecipeArchive third = archives.get(archives.size() - 3);

        Recipe recipe = RecipeLoader.load(third.read("compose.yaml"), "compose.yaml", third);

        assertThat(recipe.execution().scripts().values())
                .map(Digest::sha256)
                .containsExactly("83cb9b2d4a2d49c2a6a1f9a46a3f169f881604bf656c77d24457accbeaccc563");
        assertThat(recipe.phase(Phase.RESTORE, true).orElseThrow().actions())
                .map(action -> action.work())
                .contains(Compose.command(List.of("restore", "${backup.dir}/restored")));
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
