package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rota.contract.loader.RecipeLint.Finding;
import dev.rota.contract.recipe.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecipeLintTest {
    private static final String TOP = """
            format: 1
            recipe: shop
            version: {detect: {run: [v], capture: '(?<version>.+)'}}
            path: {rule: direct}
            members: {run: [m], each: '(?<member>.+)'}
            health: [{file: /opt}]
            installed: /opt
            phases:
            """;

    @TempDir
    private Path directory;

    private List<Finding> lint(String text) throws IOException {
        return RecipeLint.check(Files.writeString(directory.resolve("shop.yaml"), text));
    }

    @Test
    void aBegunRecipeIsCleanAsItIs() throws IOException {
        assertThat(lint(Recipes.begun("shop"))).isEmpty();
    }

    @Test
    void whatTheBegunRecipeOffersIsCleanToo() throws IOException {
        String all = Recipes.begun("shop")
                .replace("  detect: {http: {get: \"${url}/version\"}, capture: '(?<version>\\d+(\\.\\d+)+)'}\n", "")
                .replace("members: none\n", "")
                .replace("#?", "");

        assertThat(lint(all)).isEmpty();
    }

    @Test
    void theBuiltInRecipesGiveNoCauseForAWarning() {
        for (Recipe recipe : Recipes.load(null).all()) {
            assertThat(RecipeLint.warnings(recipe, Recipes.text(recipe), recipe.source()))
                    .as(recipe.name())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"v, version, false", "stored, schema, true"})
    void theDataNeedsAQueryOfItsOwnWithTheGroupVersion(String program, String group, boolean error) throws IOException {
        String data = "{data: {run: [%s], capture: '(?<%s>.+)'}, detect".formatted(program, group);

        assertThat(lint(TOP.replace("{detect", data) + "  check: {do: [{run: [x]}]}\n"))
                .extracting(Finding::line, Finding::error)
                .containsExactly(tuple(3, error));
    }

    @Test
    void everyProblemOfAFileIsFoundAtOnce() throws IOException {
        assertThat(lint(TOP + "  stopp: {do: [{run: x}]}\n  start: {do: [{run: [x], within: 1}]}\n"))
                .extracting(Finding::line, Finding::column, Finding::error)
                .containsExactly(tuple(9, 3, true), tuple(10, 35, true));
    }

    @Test
    void aFileThatIsNotNamedAfterItsRecipeIsNoneForAnAgent() throws IOException {
        Path file = Files.writeString(directory.resolve("store.yaml"), Recipes.begun("shop"));

        assertThat(RecipeLint.check(file))
                .containsExactly(new Finding(
                        true,
                        file.toString(),
                        1,
                        1,
                        "recipe 'shop' must be in a file named 'shop.yaml'; rename the file, or change 'recipe'"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "stop: {do: [{run: [x]}]} | 3 | 'stop' proves nothing",
                "stop: {do: [{service: {unit: shop, do: stop}}]} | 3 | 'stop' proves nothing",
                "stop: {do: [{wait: true, until: [{tcp: '127.0.0.1:1', open: false}]}, {service: {unit: shop, do: stop}}]} | 3 | 'stop' proves nothing",
                "start: {do: [{run: [x]}]} | 3 | 'start' proves nothing",
                "verify: {do: [{run: [x], exit: any}]} | 28 | this action can never fail",
                "verify: {do: [{run: [sh, -c, 'rm ${node.name}']}]} | 18 | a value is inserted into shell code",
                "migrate: {do: [{run: [x]}]} | 3 | data is changed without a backup",
                "install: {do: [{run: [x]}]} | 3 | files are replaced while the product is running",
            })
    void whatIsLegalAndDangerousIsAWarning(String phase, int column, String text) throws IOException {
        assertThat(lint(TOP + "  " + phase + "\n")).singleElement().satisfies(found -> {
            assertThat(found.error()).isFalse();
            assertThat(found.line()).isEqualTo(9);
            assertThat(found.column()).isEqualTo(column);
            assertThat(found.text()).startsWith(text);
        });
    }

    @Test
    void leavingAndJoiningAreProven() throws IOException {
        String phases = """
                  backup: {do: [{archive: {paths: [/opt], to: "${backup.dir}/x"}}]}
                  drain: {do: [{run: [x]}]}
                  leave: {on: peer, do: [{run: [x]}]}
                  join: {do: [{run: [x]}]}
                """;

        assertThat(lint(TOP + phases))
                .extracting(Finding::text)
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("'drain' proves nothing"),
                        text -> assertThat(text).startsWith("'leave' proves nothing"),
                        text -> assertThat(text).startsWith("'join' proves nothing"));
    }

    @Test
    void onlyTheDrainOfAProxyNeedsAnUndrain() throws IOException {
        assertThat(lint(TOP + "  drain: {do: [{run: [failover], until: [{run: [is-replica]}]}]}\n"))
                .isEmpty();
        assertThat(lint(TOP
                        + "  drain: {do: [{proxy: {haproxy: /run/h.sock, backend: shop, server: n1, do: drain}}]}\n"))
                .extracting(Finding::text)
                .containsExactly("the proxy never sends clients to the node again; add the phase 'undrain'");
    }

    @Test
    void aDaemonThatTheAgentEndsIsProvenToHaveEnded() throws IOException {
        assertThat(lint(TOP + "  stop: {do: [{service: {stop: /run/shop.pid}}]}\n"))
                .isEmpty();
    }
}
