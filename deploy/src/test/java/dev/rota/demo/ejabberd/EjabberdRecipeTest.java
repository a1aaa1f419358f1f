package dev.rota.demo.ejabberd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of the recipe that need no node. {@code EjabberdSafetyIT} tests the rest on real ejabberd. */
class EjabberdRecipeTest {
    private final Recipe recipe = Recipes.load(null).find("ejabberd").orElseThrow();
    private final Path state;

    EjabberdRecipeTest(@TempDir Path state) {
        this.state = state;
    }

    /** Calls a function of the common script; returns its output, followed by its exit code. */
    private String call(String... words) throws IOException, InterruptedException {
        ProcessBuilder shell =
                new ProcessBuilder("sh", "-euc", recipe.execution().scripts().get("common") + "\"$@\"", "sh");
        shell.command().addAll(List.of(words));
        shell.environment().put("ROTA_STATE", state.toString());
        shell.environment().put("ROTA_SPOOL", "/srv/own");
        shell.environment().put("ROTA_NODE", "ejabberd@n1");
        Process process = shell.redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8) + process.waitFor();
    }

    @Test
    void theReleasesAreInOrderAndHoldTheDemonstratedOnes() {
        List<Version> releases = recipe.versioning().path().releases();
        assertThat(releases).isSorted().doesNotHaveDuplicates();
        int first = releases.indexOf(Version.parse(Kit.VERSIONS.get(0)));
        assertThat(releases.indexOf(Version.parse(Kit.VERSIONS.get(1)))).isEqualTo(first + 1);
        assertThat(releases.indexOf(Version.parse(Kit.VERSIONS.get(2)))).isGreaterThan(first + 2);
    }

    @ParameterizedTest
    @CsvSource({
        "ejabberd@n1, /srv/other, also named",
        "ejabberd@n1, /srv/own/, 0",
        "ejabberd@n1, relative, 0",
        "ejabberd@n2, /srv/other, 0"
    })
    void aVmWithTheSameNameAndOtherDataIsNotStopped(String name, String spool, String expected)
            throws IOException, InterruptedException {
        Process vm = new ProcessBuilder("sh", "-c", "read -r _", "-sname", name, "-mnesia", "dir", '"' + spool + '"')
                .start();
        try {
            String result = call("refuse_namesake", String.valueOf(vm.pid()));

            assertThat(result).matches(expected.equals("0") ? "0" : "(?s).*" + expected + ".*1");
        } finally {
            vm.destroy();
        }
    }

    @Test
    void aCopyOfTheRecipeContainsItsScripts() {
        Recipe copy = RecipeLoader.load(Recipes.text(recipe), "ejabberd.yaml");

        assertThat(copy.digest()).isEqualTo(recipe.digest());
        assertThat(copy.execution().scripts().get("common")).contains("\nsame_release() {\n");
    }

    @Test
    void noParameterIsRequiredAndThoseOfTheFirstReleaseRemain() {
        assertThat(recipe.parameters().values())
                .allMatch(parameter -> parameter.defaultValue().isPresent());
        assertThat(recipe.parameters())
                .containsKeys(
                        "root",
                        "ctl",
                        "config",
                        "spool",
                        "log",
                        "erlang_node",
                        "api",
                        "c2s",
                        "balancer",
                        "balancer_authorization",
                        "balancer_server",
                        "c2s_backend",
                        "http_backend",
                        "reloads",
                        "restarted");
    }

    @ParameterizedTest
    @CsvSource({
        "26.07, 26.7.0, 0",
        "25.08, 25.8, 0",
        "24.12, 24.12-3~bpo12+1, 0",
        "23.01, 23.10, 1",
        "18.12, 18.12.1, 1",
        "23.01, '', 1"
    })
    void versionsAreComparedAsNumbers(String one, String other, String exit) throws IOException, InterruptedException {
        assertThat(call("same_release", one, other)).isEqualTo(exit);
    }

    @Test
    void aMistypedSwitchIsAnErrorAndNotANo() throws IOException, InterruptedException {
        assertThat(call("yes_or_no", "apply_sql", "true")).isEqualTo("0");
        assertThat(call("yes_or_no", "apply_sql", "yse"))
                .isEqualTo("error: the parameter apply_sql must be yes or no, not yse\n1");
    }

    /** ejabberd colours its console from 25.08 on. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\033[1;49;95m\033[0m"})
    void aRehearsalTellsTheLoggedErrorsApart(String colour) throws IOException, InterruptedException {
        Files.writeString(state.resolve("console-first.log"), """
                2026-01-04 05:00:00.1+00:00 ~[error] ~Failed to route: {a,b}~
                2026-01-04 05:00:00.2+00:00 ~[info] ~Started~
                2026-01-04 05:00:00.3+00:00 ~[warning] ~Unexpected info: {route,x}~
                """.replace("~", colour));
        Path common = Files.writeString(
                state.resolve("common"), recipe.execution().scripts().get("common"));
        Path script = Files.writeString(
                state.resolve("rehearsal"), recipe.execution().scripts().get("rehearsal"));

        assertThat(call("env", "ROTA_COMMON=" + common, "sh", script.toString(), "errors", state.toString()))
                .isEqualTo("Failed to route\nUnexpected info: route\n0");
    }

    @Test
    void logLinesAreNoPartOfAnAnswer() throws IOException, InterruptedException {
        assertThat(call("answer", "rota:begin\nejabberd@n9\nrota:say ejabberd@n1\nrota:done"))
                .isEqualTo("ejabberd@n1\n0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "rota:begin\nrota:say ejabberd@n1",
                "rota:begin\nrota:say rota:done",
                "Failed RPC connection to ejabberd@n1"
            })
    void anIncompleteAnswerIsAFailure(String output) throws IOException, InterruptedException {
        assertThat(call("answer", output))
                .startsWith("error: ejabberd@n1 did not answer")
                .endsWith("\n1");
    }
}
