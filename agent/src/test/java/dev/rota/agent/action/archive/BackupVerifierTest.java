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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupVerifierTest {
    @TempDir
    Path dir;

    private Path archive;
    private String sha256;
    private BackupVerifier verifier;

    @BeforeEach
    void backUp() throws ActionFailure, IOException, InterruptedException {
        verifier = new BackupVerifier(dir);
        Bench bench = new Bench(dir);
        bench.file("data/table", "rows ".repeat(50_000));
        bench.file("data/other", "x");
        archive = dir.resolve("backup/b.tar.gz");
        sha256 = bench.perform(new Work.Archive(List.of("${root}/data"), archive.toString()))
                .facts()
                .getOrDefault("backup.sha256", "");
    }

    @Test
    void findsTheBackupByItsDigestAndReadsItBack() throws ActionFailure, IOException, InterruptedException {
        Files.writeString(dir.resolve("backup/a.tar.gz"), "another one");
        Files.writeString(dir.resolve("backup/a.tar.gz.sha256"), "0".repeat(64) + "  a.tar.gz\n");

        assertThat(verify(archive.resolveSibling(""), sha256))
                .containsEntry("backup.path", archive.toString())
                .containsEntry("backup.sha256", sha256)
                .containsEntry("backup.files", "2")
                .containsEntry("backup.verified", "true");
        try (var left = Files.list(archive.resolveSibling(""))) {
            assertThat(left).hasSize(4);
        }
    }

    @Test
    void aBackupThatIsGoneIsMissing() throws IOException {
        Files.delete(archive);
        assertFails(sha256, StepCode.BACKUP_MISSING, "there is no backup with SHA-256 " + sha256);
        assertThatThrownBy(() -> verify(dir.resolve("none"), sha256)).hasMessageContaining("no backup");
    }

    @Test
    void aBackupWithOneOtherByteHasChanged() throws IOException {
        byte[] bytes = Files.readAllBytes(archive);
        bytes[bytes.length / 2] ^= 1;
        Files.write(archive, bytes);
        assertFails(sha256, StepCode.BACKUP_CHANGED, "expected SHA-256 " + sha256);
    }

    @Test
    void aBackupThatEndsTooEarlyIsUnreadableAlsoUnderADigestOfItsOwn() throws IOException {
        byte[] bytes = Files.readAllBytes(archive);
        Files.write(archive, Arrays.copyOf(bytes, bytes.length / 2));
        String cut = Digests.of(archive);
        Files.writeString(archive.resolveSibling("b.tar.gz.sha256"), cut + "  b.tar.gz\n");
        assertFails(cut, StepCode.BACKUP_UNREADABLE, "truncated");
    }

    @Test
    void anArchiveWithoutItsListIsUnreadable() throws IOException {
        Files.write(archive, Files.readAllBytes(VendorArchivesTest.FIXTURES.resolve("umlaut.tar.gz")));
        String digest = Digests.of(archive);
        Files.writeString(archive.resolveSibling("b.tar.gz.sha256"), digest + "  b.tar.gz\n");
        assertFails(digest, StepCode.BACKUP_UNREADABLE, "differs from its manifest");
    }

    @Test
    void aChangeAfterAnEarlierVerificationIsFound() throws ActionFailure, IOException, InterruptedException {
        Map<String, String> first = verify(archive.resolveSibling(""), sha256);
        assertThat(verify(archive.resolveSibling(""), sha256)).isEqualTo(first);
        aBackupWithOneOtherByteHasChanged();
    }

    private Map<String, String> verify(Path directory, String digest)
            throws ActionFailure, IOException, InterruptedException {
        return verifier.verify(directory, digest, new Progress(Clock.systemUTC(), sample -> {}));
    }

    private void assertFails(String digest, StepCode code, String message) {
        assertThatThrownBy(() -> verify(archive.resolveSibling(""), digest))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        ActionFailure.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
