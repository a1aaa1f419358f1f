package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.Digests;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Backups that released agents made of one tree. That of d9bb2f7 made one with and one without a UTF-8 locale. */
class ReleasedBackupsTest {
    private static final Path FIXTURES = VendorArchivesTest.FIXTURES;

    @TempDir
    Path dir;

    private Map<String, String> verify(Path file) throws ActionFailure, IOException, InterruptedException {
        return new BackupVerifier(dir)
                .verify(file.resolveSibling(""), Digests.of(file), new Progress(Clock.systemUTC(), sample -> {}));
    }

    /** A recipe that names zstd also restores a gzip backup. */
    @ParameterizedTest
    @MethodSource("dev.rota.agent.job.ReleasedJobsTest#releases")
    void isVerifiedAndRestored(String release, @TempDir Path backup)
            throws ActionFailure, IOException, InterruptedException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/released", release + ".zip"));
                Stream<Path> files = Files.list(zip.getPath("data/backups/chat-7.1/n1"))) {
            for (Path file : files.toList()) {
                Files.copy(file, backup.resolve(String.valueOf(file.getFileName())));
            }
        }
        assertThat(verify(backup.resolve(release.equals("d9bb2f7") ? "backup.tar.gz" : "backup.tar.zst")))
                .containsEntry("backup.files", "3");
        new Bench(dir).perform(new Work.Restore(backup + "/backup.tar.zst", "${root}", List.of()));
        assertThat(Shell.run(dir, "cd data; cat link nnn* 'back\\slash'; stat -c %a M\303\274ller.txt; readlink slash"))
                .isEqualTo("hello\nlong\nb\n640\nempty/\n");
    }

    /** Its bulk also has an earlier state of one file, and a file that was deleted before the stop. */
    @Test
    void aBackupInTwoPartsNeedsBoth(@TempDir Path backup) throws ActionFailure, IOException, InterruptedException {
        Shell.run(backup, "cp " + FIXTURES.toAbsolutePath() + "/50324a92-parts.* .");
        Path archive = backup.resolve("50324a92-parts.tar.zst");

        assertThat(verify(archive)).containsEntry("backup.files", "2");
        new Bench(dir).perform(new Work.Restore(archive.toString(), "${root}", List.of()));
        assertThat(Shell.run(dir, "grep -r . files | sort")).isEqualTo("files/changed:new\nfiles/in/same:same\n");

        Shell.run(backup, "echo | tee -a *.bulk-*");
        StoredTreeTest.assertFails(() -> verify(archive), StepCode.BACKUP_CHANGED);
        Shell.run(backup, "rm *.bulk-*");
        StoredTreeTest.assertFails(() -> verify(archive), StepCode.BACKUP_MISSING);
    }

    @Test
    void aGarbledBackupIsNeitherVerifiedNorRestored() {
        assertThatThrownBy(() -> verify(FIXTURES.resolve("d9bb2f7-garbled.tar.gz")))
                .hasMessageContaining("an older agent garbled");
        assertThatThrownBy(() -> new Bench(dir)
                        .perform(new Work.Restore(FIXTURES + "/d9bb2f7-garbled.tar.gz", "${root}", List.of())))
                .hasMessageContaining("an older agent garbled");
        assertThat(dir).isEmptyDirectory();
    }
}
