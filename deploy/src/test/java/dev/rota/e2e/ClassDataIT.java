package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launchers use the class-data archives of the build wherever it is installed, and silently ignore one of other jars. */
@Tag("soak")
class ClassDataIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("rota.repository"));
    private static final String LOG_CLASSES = "-Xlog:class+load";
    private static final String ARCHIVED = "dev\\.rota\\.\\S+ source: shared objects file";

    @ParameterizedTest
    @CsvSource({"rota,cli", "rota-agent,agent", "rota-coordinator,coordinator"})
    void anArchiveMovesWithItsJarsAndIsUsedOnlyWithThem(String program, String module, @TempDir Path copy)
            throws IOException, InterruptedException {
        Path built = REPOSITORY.resolve("deploy/bin").resolve(program);
        Path copied = Files.createDirectory(copy.resolve("bin")).resolve(program);
        Files.copy(built, copied, StandardCopyOption.COPY_ATTRIBUTES);
        Path target = REPOSITORY.resolve(module).resolve("target");
        Path home = copy.resolve("lib").resolve(module);
        Files.createDirectories(home.resolve("lib"));
        try (Stream<Path> files = Files.walk(target, 2)) {
            for (Path file : files.toList()) {
                if (file.toString().matches(".*/target/(lib/)?[^/]+\\.(jar|jsa)")) {
                    Files.copy(file, home.resolve(target.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        assertThat(help(copied, LOG_CLASSES)).containsPattern(ARCHIVED);

        try (Stream<Path> jars = Files.list(home.resolve("lib"))) {
            Files.setLastModifiedTime(jars.findFirst().orElseThrow(), FileTime.fromMillis(1000));
        }
        assertThat(help(copied, LOG_CLASSES)).doesNotContainPattern(ARCHIVED);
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
