package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptReaderTest {
    private static final String RECIPE = """
            format: 1
            recipe: shop
            scripts:%s
            # Kept.
            version: {detect: {run: [sh, "${script.v}"], capture: '(?<version>.+)'}}
            path: {rule: direct}
            members: none
            health: [{file: /opt}]
            installed: /opt
            phases: {install: {do: [{link: {path: /a, to: /b}}]}}
            """;
    private static final String REFERENCE = "\n  v: {file: v.sh}";
    private static final String INLINE_DIGEST = Digest.sha256(RECIPE.formatted("\n  v: |\n    echo 1"));

    @TempDir
    private Path directory;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(
                Files.createDirectories(directory.resolve("recipes")).resolve(name), text);
    }

    private Recipe load(String section, String script) throws IOException {
        write("v.sh", script);
        return RecipeLoader.load(write("shop.yaml", RECIPE.formatted(section)));
    }

    @ParameterizedTest
    @ValueSource(strings = {REFERENCE, " {v: {file: ./v.sh}}", "\n    v:\n      file: 'v.sh' # a\n      # b"})
    void theDigestIsThatOfTheInlinedRecipe(String section) throws IOException {
        assertThat(load(section, "echo 1\n").digest()).isEqualTo(INLINE_DIGEST);
        assertThat(load(section, "echo 2\n").digest()).isNotEqualTo(INLINE_DIGEST);
    }

    @Test
    void aScriptSavedOnWindowsIsTheSameScript() throws IOException {
        Recipe recipe = load(REFERENCE, "\uFEFFecho 1\r\n");
        assertThat(recipe.execution().scripts()).containsEntry("v", "echo 1\n");
        assertThat(recipe.digest()).isEqualTo(INLINE_DIGEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a\n\n\n", "  a\nb\n", "\n\ta \n  \n", "a\n ", "# ä\n---\nv: {file: x}\n${y}\\\n"})
    void aCopyOfTheTextHasTheSameScript(String script) throws IOException {
        Recipe recipe = load(REFERENCE, script);
        Recipe copy = RecipeLoader.load(Recipes.text(recipe), "copy");
        assertThat(copy.execution().scripts())
                .containsEntry("v", script)
                .isEqualTo(recipe.execution().scripts());
        assertThat(copy.digest()).isEqualTo(recipe.digest());
    }

    @ParameterizedTest
    @CsvSource({
        "missing, there is no such file",
        "../outside, stay inside the recipe's directory",
        "/absolute, must be relative",
        "link, a link leads out",
        "., not a regular file",
        "empty, the file is empty",
        "latin1, not UTF-8",
        "binary, U+0000 in line 2",
        "huge, the file is larger than 1 MB",
        "large, together are larger than 1 MB"
    })
    void aBadFileIsReportedAtItsReference(String path, String message) throws IOException {
        Path recipe = write("shop.yaml", RECIPE.formatted(REFERENCE.replace("v.sh", path)));
        Files.createSymbolicLink(recipe.resolveSibling("link"), write("../outside", "true\n"));
        Files.writeString(recipe.resolveSibling("latin1"), "echo \u00e9\n", StandardCharsets.ISO_8859_1);
        write("empty", "\n");
        write("binary", "a\n\0");
        write("huge", "#".repeat(RecipeLoader.MAX_BYTES + 1));
        write("large", "#".repeat(RecipeLoader.MAX_BYTES));
        assertThat(RecipeLint.check(recipe)).singleElement().satisfies(finding -> {
            assertThat(finding.error()).isTrue();
            assertThat(finding.line()).isEqualTo(4);
            assertThat(finding.text()).contains(message);
        });
    }
}
