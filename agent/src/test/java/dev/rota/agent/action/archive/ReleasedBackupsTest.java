package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.file.Digests;
import dev.rota.contract.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups that released agents made of one tree. That of d9bb2f7 made one with and one without a UTF-8 locale. */
class ReleasedBackupsTest {
    private static final Path FIXTURES = VendorArchivesTest.FIXTURES;

    @TempDir
    Path dir;

    private Map<String, String> verify(String name) throws ActionFailure, IOException, InterruptedException {
        return new BackupVerifier(dir)
                .verify(FIXTURES, Digests.of(FIXTURES.resolve(name)), new Progress(Clock.systemUTC(), sample -> {}));
    }

    /** A recipe that names zstd also restores a gzip backup. */
    @ParameterizedTest
    @CsvSource({"d9bb2f7, gz", "d5ecf2a9, zst"})
    void isVerifiedAndRestored(String release, String compression)
            throws ActionFailure, IOException, InterruptedException {
        assertThat(verify(release + "-intact.tar." + compression)).containsEntry("backup.files", "3");
        new Bench(dir).perform(new Work.Restore(FIXTURES + "/" + release + "-intact.tar.zst", "${root}"));
        assertThat(Shell.run(dir, "cd data; cat link nnn* 'back\\slash'; stat -c %a M\303\274ller.txt; readlink slash"))
                .isEqualTo("hello\nlong\nb\n640\nempty/\n");
    }

    @Test
    void aGarbledBackupIsNeitherVerifiedNorRestored() {
        assertThatThrownBy(() -> verify("d9bb2f7-garbled.tar.gz")).hasMessageContaining("an older agent garbled");
        assertThatThrownBy(
                        () -> new Bench(dir).perform(new Work.Restore(FIXTURES + "/d9bb2f7-garbled.tar.gz", "${root}")))
                .hasMessageContaining("an older agent garbled");
        assertThat(dir).isEmptyDirectory();
    }
}
