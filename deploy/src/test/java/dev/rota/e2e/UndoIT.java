package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.RecipeSource;
import dev.rota.demo.SampleModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has lost a hot fix gets it again, and {@code rota rollback} undoes a reload and a reconfiguration. */
@Tag("soak")
class UndoIT {
    private static final String MODULE = "Greeter";
    private static final String SECTIONS = """
        configuration:
          files: ["${root}/node.properties"]
        hot_fixes:
          run: [sh, -c, 'grep -q hullo "$0" || echo Greeter $(sha256sum <"$0" | cut -c 1-64) file', "${root}/current/modules/Greeter.class"]
          each: '^(?<name>\\S+) (?<digest>\\w+) (?<place>file)$'
        """;

    private final Path directory;
    private final SampleScene scene;
    private final GuideSession shell;

    UndoIT(@TempDir Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Path recipes = Files.createDirectories(directory.resolve("configured"));
        Files.writeString(recipes.resolve("sample.yaml"), RecipeSource.read(Scene.repository(), "sample") + SECTIONS);
        scene = new SampleScene(directory, Optional.of(recipes));
        shell = GuideSession.on(scene.rota(), directory);
    }

    @AfterEach
    void close() {
        scene.close();
    }

    @Test
    void eachChangeIsRestoredAndUndone() throws IOException, InterruptedException {
        scene.apply(scene.plan("1.1"), Scene.DONE);
        aLostFixIsFoundAndLoadedAgain();
        theReloadIsUndone();
        theReconfigurationIsUndone();
        scene.assertRuns("1.1");
    }

    private void aLostFixIsFoundAndLoadedAgain() throws IOException, InterruptedException {
        SampleModules.write(directory.resolve("fix"), MODULE, "hullo", "hello");
        shell.run(Scene.DONE, "rota reload shop --from fix --stable 0s --apply && rm -r fix");
        assertThat(onTerminal("n", Scene.REFUSED, "rota upgrade shop --to 1.2"))
                .contains("Greeter on n1, n2, n3", "Apply this plan, and drop the hot fix of Greeter?");

        scene.product().kill("n3");
        SampleModules.write(scene.product().home("n3").resolve("current/modules"), MODULE, "hullo", "hullo");
        scene.product().startNode("n3");
        scene.rota().killCoordinator();
        scene.rota().startCoordinator();
        await("three serving nodes")
                .atMost(Scene.LONG)
                .until(() -> scene.rota().nodes().stream()
                                .filter(node -> Json.text(node, "status").equals("serving")
                                        && Json.list(node, "members").size() == 3)
                                .count()
                        == 3);
        assertThat(greetings()).containsExactly("hello n1", "hello n2", "hullo n3");

        assertThat(shell.run(Scene.HELD, "rota doctor shop").replaceAll("\\s+", " "))
                .contains("MODULES_DIFFER", "rota reload shop --from shop-2");
        shell.run(Scene.DONE, "rota reload shop --from shop-2 --stable 0s --apply");
        assertThat(greetings()).containsExactly("hello n1", "hello n2", "hello n3");
        shell.run(Scene.DONE, "rota doctor shop");
    }

    private void theReloadIsUndone() throws IOException, InterruptedException {
        assertThat(shell.run(Scene.REFUSED, "rota rollback shop --yes"))
                .contains("rota rollback shop --of shop-3", "rota rollback shop --of shop-1");
        onTerminal("n", Scene.REFUSED, "rota rollback shop");
        assertThat(greetings()).allMatch(greeting -> greeting.startsWith("hello"));

        assertThat(onTerminal("y", Scene.DONE, "rota rollback shop"))
                .containsSubsequence("shop-3, the reload of Greeter", "Undo shop-3?", "shop-3 is undone.");
        assertThat(greetings()).containsExactly("hullo n1", "hullo n2", "hullo n3");

        assertThat(onTerminal("y", Scene.DONE, "rota rollback shop")).doesNotContain("[y/N]");
        shell.run(Scene.DONE, "rota rollback shop --of shop-3 --yes");
        shell.run(Scene.REFUSED, "rota rollback shop --yes");
        shell.run(Scene.DONE, "rota doctor shop");
    }

    private void theReconfigurationIsUndone() throws IOException, InterruptedException {
        Path file = directory.resolve("n2/node.properties");
        String before = Files.readString(file);
        Files.writeString(file, "# regretted\n", StandardOpenOption.APPEND);
        assertThat(shell.run(Scene.DONE, "rota reconfigure shop --stable 0s --apply && rota rollouts show shop"))
                .contains("--of shop-6");
        int starts = scene.product().counted("n2", "start");

        shell.run(Scene.DONE, "rota rollback shop --of shop-6 --yes");
        shell.run(Scene.DONE, "rota rollback shop --of shop-6 --yes");

        assertThat(file).hasContent(before);
        assertThat(scene.product().counted("n2", "start")).isEqualTo(starts + 1);
        assertThat(shell.run(Scene.DONE, "rota doctor shop")).doesNotContain("pending change");
    }

    private String onTerminal(String answer, int exit, String command) throws IOException, InterruptedException {
        return shell.run(exit, "echo %s | script -qec '%s --color never' /dev/null".formatted(answer, command))
                .replaceAll("\\s+", " ");
    }

    private List<String> greetings() throws InterruptedException {
        return List.of(
                scene.product().answer("n1", MODULE),
                scene.product().answer("n2", MODULE),
                scene.product().answer("n3", MODULE));
    }
}
