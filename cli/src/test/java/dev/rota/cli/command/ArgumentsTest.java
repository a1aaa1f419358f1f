package dev.rota.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.command.Harness.Result;
import dev.rota.input.UserPaths;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentsTest {
    private final Harness rota = new Harness();

    @AfterEach
    void close() {
        rota.close();
    }

    @Test
    void anArgumentFileIsExpandedButAnOptionValueIsNot(@TempDir Path directory) throws IOException {
        String reason = "@" + Files.writeString(directory.resolve("ops-team"), "hello");
        Path file = directory.resolve("arguments");
        Files.writeString(file, "freezes add # comment\r\n--for '1h' @" + file);

        assertThat(rota.run("@" + file, "--reason", reason).exitCode()).isZero();

        assertThat(rota.operator.request(AddFreezeRequest.class).getFreeze().getReason())
                .isEqualTo(reason);
    }

    @Test
    void aTildeInAPathIsTheHomeDirectory() {
        assertThat(rota.run("run", "~/no-such-script.yaml", "--check").err())
                .contains(Path.of(UserPaths.home(), "no-such-script.yaml").toString());
    }

    @ParameterizedTest
    @CsvSource({
        "run /dev/zero --check, 4 MB",
        "windows import /dev/zero, 1 MB",
        "recipes lint /dev/zero, 1 MB",
        "@/dev/zero, 1 MB"
    })
    void anEndlessFileIsRefusedWithItsLimit(String arguments, String limit) {
        Result result = rota.run(arguments.split(" "));

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out() + result.err()).contains("larger than " + limit);
    }
}
