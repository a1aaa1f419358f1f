package dev.rota.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.yaml.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecipesTest {
    @TempDir
    private Path directory;

    @Test
    void theBuiltInRecipesAreSound() {
        assertThat(Recipes.load(null).all())
                .extracting(Recipe::name)
                .containsExactly(
                        "appcircle",
                        "compose",
                        "ejabberd",
                        "etcd",
                        "mattermost",
                        "nextcloud",
                        "patroni",
                        "rabbitmq",
                        "redis",
                        "rota",
                        "sample",
                        "seafile",
                        "system");
    }

    /** Stored plans and installed agents name these digests. Add rows after a release; never change one. */
    @ParameterizedTest
    @CsvSource({
        "appcircle, c5ac7873c77e75e6c31ef0c9d2fc93b1e0981eaefc97975479a77a719c8450b9",
        "ejabberd, 5b51574d76f8b81326a0d38a777980a9d9a940a27854614387412e5bca5576c8",
        "mattermost, db99e1f6ffd128dfc0a1e7d4a8469dba493055a5e03df31d0803d598f6aa6249",
        "nextcloud, 41b908e51cbeb0cfb266327bc741b142d1b33766747fb9ae9517b287110726b8",
        "sample, 7b7730f9f77faf3bcdc2eb75d637261acb070cfba6a4c5082798a51e77f7030f",
        "seafile, 8dd355b443c02bf67e2fa589989c403aab1a318a5bc45d48da142dca941cabf4",
        "system, ce39da1a2e0026707976a36763eb7df1feba40572233cf0c91676c6a64bcf99c",
        "appcircle, cb1fda7241edc0639b866a5ff00f2fd8d68cf64dfb3a717044d8ad977a6fd2ed",
        "ejabberd, 2842db10f1964315d6358dcbd56c5fd7f73b0a3145335e799a44130101c2ac72",
        "etcd, 29f93f01a7562e37966990d55bdf8aba82b4c40e4dc84d2b19d17cc4b3bf932b",
        "mattermost, 08f9a14e010afe93bf3f1304ad55f13af3803ca212eaf9e88f6421b9bf466f7b",
        "nextcloud, ebc639a4a4f962640f0cddaac05640a783eb0b192ef54a7643f96f7f154f1d66",
        "rabbitmq, 2ab024460208514d28b57615bfda4f0dbd3c086f4568a3a3b990860c407b2439",
        "rota, d575e857b84cbc4bb6e37e9e40218c4c65865264747ba52d945b886a3221528b",
        "sample, 6fb126ca70a2acde9923ebc3ca2b042145c0b3fab72779b858d5ecd681cf9240",
        "seafile, 443d98a8869d55e84a1b8bfc2b63def6a62a12616b73cba432272436f5c215e5",
        "system, 77f1c5fd22d0ead0d68588fdc6212bfa3db0207bc5956d9bf7a6fdbadf56061e"
    })
    void releasedRevisionsKeepTheirDigests(String name, String digest) {
        Recipes recipes = Recipes.load(null);
        assertThat(Digest.sha256(Recipes.text(recipes.find(name, digest).orElseThrow())))
                .isEqualTo(digest);
        assertThat(recipes.revisions(name)).startsWith(recipes.find(name).orElseThrow());
    }

    @Test
    void aCopyOfABuiltInRecipeKeepsItsDigestAndHasNoEarlierRevisions() throws IOException {
        Recipes builtIn = Recipes.load(null);
        for (Recipe recipe : builtIn.all()) {
            Files.writeString(directory.resolve(recipe.name() + ".yaml"), Recipes.text(recipe));
        }
        Recipes copies = Recipes.load(directory);
        for (Recipe recipe : builtIn.all()) {
            assertThat(copies.revisions(recipe.name())).singleElement().satisfies(copy -> {
                assertThat(copy.digest()).isEqualTo(recipe.digest());
                assertThat(copy.scripts()).isEqualTo(recipe.scripts());
            });
        }
    }

    @Test
    void aDirectoryThatDoesNotExistAddsNothing() {
        assertThat(Recipes.load(directory.resolve("none")).all()).hasSize(13);
    }

    @Test
    void aFileAddsARecipe() throws IOException {
        Files.writeString(directory.resolve("shop.yaml"), RecipeLoaderTest.shop());
        Files.writeString(directory.resolve("readme.txt"), "no recipe");
        Files.writeString(directory.resolve(".shop.yaml"), "no recipe");
        assertThat(Recipes.load(directory).all())
                .extracting(Recipe::name)
                .containsExactly(
                        "appcircle",
                        "compose",
                        "ejabberd",
                        "etcd",
                        "mattermost",
                        "nextcloud",
                        "patroni",
                        "rabbitmq",
                        "redis",
                        "rota",
                        "sample",
                        "seafile",
                        "shop",
                        "system");
    }

    @Test
    void aFileReplacesABuiltInRecipeOfItsName() throws IOException {
        Path file = directory.resolve("sample.yaml");
        Files.writeString(file, RecipeLoaderTest.shop().replace("recipe: shop", "recipe: sample"));
        Recipes recipes = Recipes.load(directory);
        assertThat(recipes.find("sample"))
                .hasValueSatisfying(recipe -> assertThat(recipe.source()).isEqualTo(file.toString()));
        assertThat(recipes.find("shop")).isEmpty();
    }

    @Test
    void aFileMustBeNamedAfterItsRecipe() throws IOException {
        Path file = directory.resolve("store.yaml");
        Files.writeString(file, RecipeLoaderTest.shop());
        assertThatThrownBy(() -> Recipes.load(directory))
                .isInstanceOf(ConfigException.class)
                .hasMessage(file + ":1:1: recipe 'shop' must be in a file named 'shop.yaml'");
    }

    @Test
    void theProblemsOfAllFilesAreListed() throws IOException {
        Files.writeString(directory.resolve("a.yaml"), "- x\n");
        Files.writeString(directory.resolve("b.yaml"), "a: [\n");
        assertThatThrownBy(() -> Recipes.load(directory))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(
                        directory.resolve("a.yaml") + ":1:1: expected keys and values, found a list",
                        directory.resolve("b.yaml") + ":2:1: ");
    }
}
