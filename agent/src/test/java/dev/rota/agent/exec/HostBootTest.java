package dev.rota.agent.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostBootTest {
    @TempDir
    private Path dir;

    /** Says "starting" to the first question, then that answer; each is noted. */
    private Path systemctl(String then) throws IOException {
        Path program = dir.resolve("systemctl");
        Files.writeString(program, """
                #!/bin/sh
                cd "$(dirname "$0")"
                if [ -e asked ]; then echo %s; else echo starting; fi
                echo "$@" >>asked
                """.formatted(then));
        return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @ParameterizedTest
    @CsvSource({"running", "degraded", "maintenance"})
    void whatIsStartedWithTheHostIsWaitedFor(String answer) throws IOException, InterruptedException {
        Path uptime = Files.writeString(dir.resolve("uptime"), "12.34 20.00\n");
        new HostBoot(uptime, systemctl(answer).toString()).awaitEnd();
        assertThat(dir.resolve("asked")).hasContent("is-system-running\nis-system-running");
    }

    @Test
    void aHostThatHasRunForLongerIsNotAsked() throws IOException, InterruptedException {
        Path uptime = Files.writeString(dir.resolve("uptime"), "601.00 20.00\n");
        new HostBoot(uptime, systemctl("running").toString()).awaitEnd();
        assertThat(dir.resolve("asked")).doesNotExist();
    }

    @Test
    void withoutSystemdThereIsNothingToWaitFor() throws IOException, InterruptedException {
        Path uptime = Files.writeString(dir.resolve("uptime"), "12.34 20.00\n");
        new HostBoot(uptime, dir.resolve("none").toString()).awaitEnd();
        assertThat(dir.resolve("asked")).doesNotExist();
    }
}
