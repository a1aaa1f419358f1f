package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageOptionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --no-build          | name the directory
            out other           | only one directory
            out --only          | --only takes
            out --only deb,snap | --only takes
            out --version       | --version takes
            out --version v1/2  | --version takes
            out --fast          | unknown option --fast
            ' out'              | DIR must not be empty
            'out --only '       | --only takes
            'out --version '    | --version takes
            """)
    void badArgumentsCreateNothing(String arguments, String message, @TempDir Path directory)
            throws IOException, InterruptedException {
        assertRefused("deploy/package.sh", arguments, message, directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                   | argument 1 must not be empty
            'notes '             | argument 2 must not be empty
            'targets --package ' | --package must not be empty
            'backup --size '     | --size must not be empty
            """)
    void theBenchmarksRefuseAnEmptyValue(String arguments, String message, @TempDir Path directory)
            throws IOException, InterruptedException {
        assertRefused("deploy/bench.sh", arguments, message, directory);
    }

    private static void assertRefused(String script, String arguments, String message, Path directory)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(InstalledHost.REPOSITORY.resolve(script).toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        Process process =
                new ProcessBuilder(command).directory(directory.toFile()).start();

        assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains(message);
        assertThat(process.waitFor()).isEqualTo(2);
        assertThat(directory).isEmptyDirectory();
    }
}
