package dev.rota.internal.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResticLockTest {
    private static final Instant MADE = Instant.parse("2027-01-05T02:00:00.5Z");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(textBlock = """
    # host, uid, running, own uid, minutes, abandoned
    here,   0,   true,    33,      1,       false
    here,   0,   false,   33,      1,       false
    here,   33,  true,    33,      1,       false
    here,   33,  false,   33,      1,       true
    here,   33,  true,    0,       1,       false
    here,   33,  false,   0,       1,       true
    there,  33,  false,   33,      29,      false
    there,  0,   false,   33,      31,      true
    """)
    void onlyAnExpiredLockOrThatOfAProcessKnownToHaveEndedIsAbandoned(
            String host, int uid, boolean running, int ownUid, int minutes, boolean abandoned) {
        long pid = running ? ProcessHandle.current().pid() : Integer.MAX_VALUE;
        // restic omits root's id.
        String json = "{\"time\": \"2027-01-05T03:00:00.5+01:00\", \"hostname\": \"" + host + "\", \"pid\": " + pid
                + (uid == 0 ? "" : ", \"uid\": " + uid) + "}";

        RepositoryLock lock = RepositoryLock.of(JsonParser.parseString(json).getAsJsonObject());

        assertThat(lock.isAbandoned("here", ownUid, MADE.plusSeconds(60L * minutes)))
                .isEqualTo(abandoned);
    }

    @Test
    @Tag("engine")
    void theLockOfABackupStaysUntilItIsKilled() throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/restic")));
        Path repository = directory.resolve("repository");
        assertThat(start(repository, "init").waitFor()).isZero();
        Restic restic = new Restic(
                repository.toString(), new ResticSecrets(directory, Map.of("RESTIC_PASSWORD", "p")), Optional.empty());
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("file"), "content");
        var unused = restic.backup(data, Map.of(), bytes -> {});
        List<Snapshot> old = restic.snapshots(Duration.ofMinutes(1)).all();
        File locks = repository.resolve("locks").toFile();

        Process backup = start(repository, "backup", "--stdin");
        try {
            // This exceeds the pipe, so restic has locked the repository when it returns.
            backup.getOutputStream().write(new byte[2 << 20]);
            assertThatThrownBy(() -> restic.forget(old, Duration.ZERO)).hasMessageContaining("is locked");
            assertThat(locks.list()).hasSize(1);
        } finally {
            backup.toHandle().destroyForcibly();
            backup.waitFor();
        }

        assertThat(locks.list()).hasSize(1);
        restic.forget(old, Duration.ZERO);
        assertThat(locks.list()).isEmpty();
    }

    private static Process start(Path repository, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("restic", "--no-cache", "--repo", repository.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("RESTIC_PASSWORD", "p");
        return builder.start();
    }
}
