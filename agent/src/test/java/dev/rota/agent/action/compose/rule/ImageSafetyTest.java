package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.model.Image;
import dev.rota.agent.action.compose.model.JsonFields;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever an image puts into its volumes, labels and output. */
class ImageSafetyTest {
    private static final List<String> PIECES = List.of(
            "/",
            "..",
            "/../",
            "|",
            "\n",
            "\r",
            "\u001b[2J",
            "\u009b",
            "\u202e",
            "\u2028",
            " ",
            ":",
            ",",
            "+",
            "$(id)",
            "'",
            "\\",
            "/etc",
            "true",
            "bind",
            "data",
            "ä");
    private static final Path SOURCE = Path.of("/var/lib/docker/volumes/" + "a".repeat(64) + "/_data");

    static Stream<String> values() {
        Random random = new Random(1);
        return Stream.generate(() -> random.ints(1 + random.nextInt(6), 0, PIECES.size())
                        .mapToObj(PIECES::get)
                        .collect(Collectors.joining()))
                .limit(2000);
    }

    private static JsonFields json(Map<String, ?> fields) {
        return new JsonFields(new Gson().toJsonTree(fields));
    }

    @Test
    void aVolumeIsRefusedOrStaysBelowItsOwnSource() {
        List<String> accepted = values().map(value -> "/" + value)
                .filter(path -> ImageSafety.objection(Image.of(json(
                                Map.of("Config", Map.of("Volumes", Map.of(path, Map.of()))))))
                        .isEmpty())
                .toList();
        assertThat(accepted).hasSizeBetween(100, 1900).allSatisfy(path -> {
            HostMount mount = HostMount.of(
                    "web", new Container.Attachment(path, SOURCE.toString(), "a".repeat(64), "", true), Map.of());
            assertThat(HostMount.parse(mount.line())).containsExactly(mount);
            assertThat(mount.entry()).startsWith("web+").doesNotContain("/");
            assertThat(MountRules.onHost(List.of(mount), path + "/x" + path))
                    .allMatch(found -> found.normalize().startsWith(SOURCE));
        });
    }

    @Test
    void aLabelNamesAServiceOnlyIfThatIsAPlainFileName() {
        assertThat(values()).allSatisfy(value -> {
            Map<String, String> labels = Map.of(
                    Container.LABEL + "project",
                    "shop",
                    Container.LABEL + "service",
                    value,
                    Container.LABEL + "oneoff",
                    "False");
            String service = Container.of(json(Map.of("Config", Map.of("Labels", labels))))
                    .service();
            assertThat(service).matches("[\\w.-]*").isNotEqualTo("..");
            assertThat(ImageSafety.objection(Image.of(json(Map.of(
                            "Config", Map.of("Labels", Map.of(Container.LABEL + "project." + value, "/etc")))))))
                    .isPresent();
        });
    }

    @Test
    void outputIsOneLineWithoutControlCharacters() {
        assertThat(values())
                .allSatisfy(value -> assertThat(ImageSafety.printable(value)).matches("[ -~ä]*"));
    }

    @Test
    void aTagIsWrittenAsItIs() {
        assertThat(values())
                .allSatisfy(value ->
                        assertThat(ImageEdits.assign("TAG=1\n", "TAG", value)).isEqualTo("TAG=" + value + "\n"));
    }
}
