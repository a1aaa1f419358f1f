package dev.rota.demo.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserShellTest {
    @TempDir
    Path directory;

    private static String paste(String commands) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-ec", commands)
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output.strip();
    }

    @Test
    void theSourcedFileExportsEverything() throws IOException, InterruptedException {
        Path work = Files.createDirectory(directory.resolve("it's here"));
        String source = new UserShell(work).writeEnvironment(List.of("/repo/bin/rota"), Map.of("ROTA_IDENTITY", "a b"));
        assertThat(paste(source + "; sh -c 'echo \"$DEMO|${PATH%%:*}|$ROTA_IDENTITY\"'"))
                .isEqualTo(work + "|/repo/bin|a b");
    }

    @Test
    void aCommandOfSeveralWordsIsWrapped() throws IOException, InterruptedException {
        String source = new UserShell(directory).writeEnvironment(List.of("echo", "entered"), Map.of());
        assertThat(paste(source + "; rota status")).isEqualTo("entered status");
    }

    @Test
    void abbreviatesTheDirectoryOnlyWhereTheShellExpandsIt() {
        UserShell shell = new UserShell(Path.of("/tmp/d"));
        assertThat(shell.line(List.of("ls", "/tmp/d/a", "/tmp/d/b c"))).isEqualTo("ls $DEMO/a '/tmp/d/b c'");
        assertThat(shell.abbreviate("rm -f /tmp/d/*/fault/*")).isEqualTo("rm -f $DEMO/*/fault/*");
    }
}
