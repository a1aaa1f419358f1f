package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates and describes trees with GNU tools, independently of the code under test. Each character is one byte. */
final class Shell {
    private Shell() {}

    static String run(Path directory, String script) throws IOException, InterruptedException {
        Path file = Files.writeString(Files.createTempFile("rota-test", ".sh"), script, ISO_8859_1);
        try {
            ProcessBuilder builder = new ProcessBuilder("sh", "-e", file.toString())
                    .directory(directory.toFile())
                    .redirectErrorStream(true);
            builder.environment().put("LC_ALL", "C");
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), ISO_8859_1);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } finally {
            Files.delete(file);
        }
    }

    static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Names, kinds, modes, owners, link counts and targets, and the times and contents of files. */
    static String describe(Path tree) throws IOException, InterruptedException {
        return run(
                tree,
                "find . -printf '%p %y %m %U:%G %n %l\\n' -type f -printf '%p %Ts\\n' -exec sha256sum {} + | sort");
    }
}
