package dev.rota.cli.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LauncherTest {
    @TempDir
    Path home = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "status, false",
        "releases add p 1 --file a, true",
        "upgrade chat --to 2, false",
        "upgrade chat --to 2 --file a, true",
        "upgrade chat --to 2 --file=a, true",
        "--verbose upgrade --url u chat --to 2, true"
    })
    void commandsThatHashAnArtifactKeepTheOptimizingCompiler(String line, boolean optimizing)
            throws IOException, InterruptedException {
        assertThat(jvmArguments(line).contains("-XX:TieredStopAtLevel=1")).isNotEqualTo(optimizing);
    }

    @Test
    void aPipeIsNotInteractive() throws IOException, InterruptedException {
        assertThat(jvmArguments("status")).contains("-Drota.interactive=false");
    }

    @Test
    void theBundledRuntimeIsPreferredToJavaHome() throws IOException, InterruptedException {
        Path runtime = Files.createDirectories(home.resolve("runtime/bin"));
        Path java = Files.writeString(runtime.resolve("java"), "#!/bin/sh\necho bundled\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        assertThat(jvmArguments("status")).containsExactly("bundled");
    }

    @ParameterizedTest
    @CsvSource({"-1, false", "1, true"})
    void anArchiveOlderThanAJarIsLeftOut(int days, boolean used) throws IOException, InterruptedException {
        Path archive = Files.createFile(
                Files.createDirectories(home.resolve("lib/cli")).resolve("rota-cli.jsa"));
        Files.setLastModifiedTime(archive, FileTime.from(Instant.now().plus(days, ChronoUnit.DAYS)));
        assertThat(jvmArguments("status").contains("-XX:SharedArchiveFile=" + archive.toRealPath()))
                .isEqualTo(used);
    }

    /** Runs a copy of the launcher with a {@code java} that prints its arguments. */
    private List<String> jvmArguments(String line) throws IOException, InterruptedException {
        Path bin = Files.createDirectories(home.resolve("bin"));
        Files.createFile(Files.createDirectories(home.resolve("lib/cli")).resolve("rota-cli.jar"));
        Path java = Files.writeString(bin.resolve("java"), "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Path launcher = Files.copy(Path.of("../deploy/bin/rota"), bin.resolve("rota"));
        List<String> command = new ArrayList<>(List.of("sh", launcher.toString()));
        command.addAll(List.of(line.split(" ", -1)));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", home.toString());
        builder.environment().remove("ROTA_JAVA_OPTS");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
