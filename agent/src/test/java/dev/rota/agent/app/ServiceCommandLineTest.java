package dev.rota.agent.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code run --config /FILE} bypasses picocli, and must fail exactly like the spelling that does not. */
class ServiceCommandLineTest {
    @ParameterizedTest
    @ValueSource(strings = {"invalid.yaml", "missing.yaml"})
    void aBadConfigurationIsReportedAlike(String name, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("invalid.yaml"), "node: n1\n");
        String file = directory.resolve(name).toString();

        assertThat(refusal("run", "--config", file))
                .contains(directory.toString())
                .isEqualTo(refusal("run", "--config=" + file));
    }

    private static String refusal(String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        assertThat(RotaAgent.run(arguments, writer, writer)).isEqualTo(2);
        return output.toString();
    }
}
