package dev.rota.cli.command.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecipesCommandTest {
    @TempDir
    private Path directory;

    private final Harness rota = new Harness();

    @AfterEach
    void askedNobody() {
        rota.close();
        assertThat(rota.operator.requests()).isEmpty();
    }

    private Path begin(String name) {
        assertThat(rota.run("recipes", "new", name, "--to", directory.toString())
                        .exitCode())
                .isZero();
        return directory.resolve(name + ".yaml");
    }

    @Test
    void whatIsBegunCanBeCheckedListedAndShown() throws IOException {
        rota.environment.clear();
        Path file = begin("shop");

        assertThat(rota.run("recipes", "lint", "--strict", file.toString()))
                .isEqualTo(new Result(0, "1 recipe, no errors, no warnings\n", ""));
        assertThat(rota.run("recipes", "list", "--recipes", directory.toString())
                        .lines())
                .anyMatch(line -> line.startsWith("shop") && line.contains("url, data"))
                .anyMatch(line -> line.startsWith("ejabberd") && line.contains("built-in"));
        assertThat(rota.run("recipes", "show", "shop", "--recipes", directory.toString())
                        .out())
                .isEqualTo(Files.readString(file));
    }

    @Test
    void aFileIsNeverReplaced() throws IOException {
        Path file = Files.writeString(directory.resolve("shop.yaml"), "mine");

        Result again = rota.run("recipes", "new", "shop", "--to", directory.toString());

        assertThat(again.exitCode()).isEqualTo(3);
        assertThat(again.err()).contains(file + " already exists");
        assertThat(file).hasContent("mine");
    }

    @Test
    void everythingThatIsWrongInAllFilesIsSaidAtOnce() throws IOException {
        Path shop = begin("shop");
        Files.writeString(
                shop, Files.readString(shop).replace("  stage:", "  stge:").replace("at_least: 1GB", "at_least: 1 GB"));
        Path store = begin("store");
        Files.writeString(
                store,
                Files.readString(store)
                        .replace(
                                "        until: [{run: [sh, -c, '! systemctl --quiet is-active -- \"$0\"', \"${unit}\"]}]\n",
                                ""));

        Result found = rota.run("recipes", "lint", shop.toString(), store.toString());

        assertThat(found.exitCode()).isEqualTo(2);
        assertThat(found.lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .matches("\\Q" + shop
                                        + "\\E:\\d+:3: error: unknown phase 'stge'; did you mean 'stage'.*"),
                        line -> assertThat(line)
                                .matches("\\Q" + shop + "\\E:\\d+:\\d+: error: expected a size .* found '1 GB'"),
                        line -> assertThat(line)
                                .matches("\\Q" + store + "\\E:\\d+:3: warning: 'stop' proves nothing: .*"),
                        line -> assertThat(line).isEqualTo("2 recipes, 2 errors, 1 warning"));
        assertThat(rota.run("recipes", "lint", store.toString()).exitCode()).isZero();
        assertThat(rota.run("recipes", "lint", "--strict", store.toString()).exitCode())
                .isEqualTo(2);
    }

    @Test
    void whatIsNotThereIsSaid() {
        assertThat(rota.line("recipes show shop").exitCode()).isEqualTo(4);
        assertThat(rota.line("recipes new Shop").exitCode()).isEqualTo(2);
        assertThat(rota.line("recipes list --recipes /nowhere").exitCode()).isEqualTo(2);
        assertThat(rota.line("recipes lint /nowhere/shop.yaml"))
                .satisfies(r -> assertThat(r.exitCode()).isEqualTo(2))
                .satisfies(r -> assertThat(r.out()).contains("/nowhere/shop.yaml:1:1: error: there is no such file"));
    }
}
