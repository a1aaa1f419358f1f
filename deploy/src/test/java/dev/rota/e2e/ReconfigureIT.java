package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Json;
import dev.rota.demo.RecipeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits of the sample product's file, under load. The product has no reload, so each is activated by a restart. */
@Tag("engine")
class ReconfigureIT {
    private static final String SECTION = """
            configuration:
              files: ["${root}/node.properties"]
              validate: {run: [grep, typo, "${root}/node.properties"], exit: [1]}
            """;

    static SampleScene scene(Path directory) throws IOException, InterruptedException {
        Path recipes = Files.createDirectories(directory.resolve("configured"));
        Files.writeString(recipes.resolve("sample.yaml"), RecipeSource.read(Scene.repository(), "sample") + SECTION);
        return new SampleScene(directory, Optional.of(recipes));
    }

    @Test
    void aFatalEditIsUndoneAndAGoodOneActivated(@TempDir Path directory) throws IOException, InterruptedException {
        try (SampleScene scene = scene(directory)) {
            String cluster = scene.cluster();
            scene.product().startLoad();
            scene.expect(Scene.DONE, scene.rota("reconfigure", cluster, "--apply", "--if-needed"));
            Path first = directory.resolve("n1/node.properties");
            Path second = directory.resolve("n2/node.properties");
            String good = Files.readString(first);
            Files.writeString(first, good + "typo\n");
            scene.expect(Scene.REFUSED, scene.rota("reconfigure", cluster, "--apply"));

            // Two listeners on one port.
            String fatal = good.replaceFirst("(node.n1 = )(\\d+) \\d+", "$1$2 $2");
            Files.writeString(first, fatal);
            Files.writeString(second, "# unknown\n", StandardOpenOption.APPEND);

            scene.apply(scene.planned("reconfigure", cluster), Scene.ENDED_BADLY);
            assertThat(outcomes(scene)).containsExactly("n1 restored", "n2 pending");
            assertThat(first).hasContent(good);
            Path rejected = scene.rota().jobs("n1").resolveSibling("configuration/rejected/" + cluster + "-1");
            assertThat(Path.of(rejected.toString(), first.toString())).hasContent(fatal);

            scene.apply(scene.planned("reconfigure", cluster, "--last-good"), Scene.DONE);
            assertThat(outcomes(scene)).containsExactly("n2 restored");
            assertThat(second).content().doesNotContain("unknown");

            Files.writeString(second, "# reviewed\n", StandardOpenOption.APPEND);
            scene.apply(scene.planned("reconfigure", cluster), Scene.DONE);
            assertThat(outcomes(scene)).containsExactly("n2 active");
            scene.expect(Scene.REFUSED, scene.rota("reconfigure", cluster));
            scene.assertNobodyNoticed();
        }
    }

    private static List<String> outcomes(SampleScene scene) throws IOException, InterruptedException {
        return Json.objects(scene.rollout(), "configuration").stream()
                .map(o -> Json.text(o, "node") + " " + Json.text(o, "state"))
                .toList();
    }
}
