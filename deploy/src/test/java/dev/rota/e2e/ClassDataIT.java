package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launchers use the class-data archives of the build, and silently ignore an archive of other jars. */
@Tag("e2e")
class ClassDataIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("rota.repository"));
    private static final String LOG_CLASSES = "-Xlog:class+load";
    private static final String ARCHIVED = "shared objects file (top)";

    @ParameterizedTest
    @CsvSource({"rota,cli", "rota-agent,agent", "rota-coordinator,coordinator"})
    void anArchiveIsUsedOnlyWithItsOwnJars(String program, String module, @TempDir Path copy)
            throws IOException, InterruptedException {
        Path built = REPOSITORY.resolve("deploy/bin").resolve(program);
        assertThat(help(built, LOG_CLASSES).lines().filter(line -> line.contains(ARCHIVED)))
                .anyMatch(line -> line.contains("dev.rota."));

        Path copied = Files.createDirectory(copy.resolve("bin")).resolve(program);
        Files.copy(built, copied, StandardCopyOption.COPY_ATTRIBUTES);
        Path lib = Files.createDirectories(copy.resolve("lib").resolve(module));
        try (Stream<Path> files = Files.walk(REPOSITORY.resolve(module).resolve("target"), 2)) {
            for (Path file : files.toList()) {
                if (file.toString().matches(".*/target/(lib/)?[^/]+\\.(jar|jsa)")) {
                    Files.copy(file, lib.resolve(file.getFileName()));
                }
            }
        }
        assertThat(help(copied, LOG_CLASSES)).doesNotContain(ARCHIVED);
        assertThat(help(copied, "")).isEqualTo(help(built, ""));
    }

    private static String help(Path launcher, String options) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(launcher.toString(), "--help").redirectErrorStream(true);
        builder.environment().put("ROTA_JAVA_OPTS", options);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
