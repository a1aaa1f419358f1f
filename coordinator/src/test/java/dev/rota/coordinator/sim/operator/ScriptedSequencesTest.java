package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the scripts in {@code src/test/resources/sequences}. Each but {@code every-command} once broke the rule that its comment names. */
class ScriptedSequencesTest {

    static final Path SCRIPTS = Path.of("src", "test", "resources", "sequences");

    static List<Path> scripts() throws IOException {
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void breaksNoRule(Path script) throws IOException {
        Session.Result result = Session.replay(Sequence.parse(Files.readString(script)));
        assertThat(result.detail())
                .as(() -> script + "\n" + String.join("\n", result.trace()))
                .isEmpty();
    }
}
