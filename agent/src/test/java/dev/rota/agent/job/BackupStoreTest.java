package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Progress;
import dev.rota.contract.protocol.Phase;
import dev.rota.file.Digests;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupStoreTest {
    private static final Instant T0 = Instant.parse("2026-01-05T22:00:00Z");

    @TempDir
    Path data;

    private int made;

    private static RunStep order(String rollout, String phase) {
        return RunStep.newBuilder()
                .setId(StepId.newBuilder()
                        .setRolloutId(rollout)
                        .setNode("n1")
                        .setPhase(phase)
                        .setAttempt(1))
                .putValues("hop.id", rollout + ".1")
                .putValues("release.previous", "1.0")
                .build();
    }

    private Path backUp(BackupStore backups, String rollout) throws IOException {
        Path directory = Files.createDirectories(data.resolve("backups/" + rollout + ".1/n1"));
        Path archive = Files.writeString(directory.resolve("b.tar.gz"), "saved");
        Map<String, String> facts = Map.of(
                "backup.path", archive.toString(),
                "backup.sha256", Digests.of(archive),
                "backup.bytes", "5",
                "backup.files", "2",
                "backup.verified", "true");
        backups.done(order(rollout, "backup"), Phase.BACKUP, facts, T0.plusSeconds(made++));
        return archive;
    }

    @Test
    void aBackupTheRecipeKeepsElsewhereIsListed() throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 3);
        Path archive = Files.writeString(data.resolve("elsewhere.tar.gz"), "saved");
        Map<String, String> facts =
                Map.of("backup.path", archive.toString(), "backup.sha256", "ab".repeat(32), "backup.bytes", "5");
        backups.done(order("chat-1", "backup"), Phase.BACKUP, facts, T0);
        assertThat(backups.list(1).getBackupsList()).singleElement().satisfies(b -> {
            assertThat(b.getPath()).isEqualTo(archive.toString());
            assertThat(b.getProblem()).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "saved, b.tar.gz.sha256, cannot be restored",
        "savEd, b.tar.gz.sha256, expected SHA-256",
        "saved, moved, .sha256 file"
    })
    void aBackupThatFailsVerificationIsNoLongerListedAsVerified(String content, String digestFile, String problem)
            throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 3);
        Path archive = backUp(backups, "chat-1");
        String sha256 = Digests.of(archive);
        Files.writeString(archive, content);
        Files.writeString(archive.resolveSibling(digestFile), sha256);
        RunStep check = order("chat-2", "check").toBuilder()
                .setBackupHop("chat-1.1")
                .setBackupSha256(sha256)
                .build();

        assertThatThrownBy(() -> backups.verified(check, new Progress(Clock.systemUTC(), sample -> {})))
                .isInstanceOf(ActionFailure.class);

        assertThat(backups.list(1).getBackups(0).getVerified()).isFalse();
        assertThat(backups.list(1).getBackups(0).getProblem()).contains(problem);
    }

    @Test
    void aDamagedBackupIsLeftOutOfTheInventoryUntilItsFilesChange() throws IOException {
        DataLayout layout = new DataLayout(data);
        BackupStore backups = new BackupStore(layout, 3);
        Path archive = backUp(backups, "chat-1");
        String sha256 = Digests.of(archive);
        Files.writeString(archive.resolveSibling("b.tar.gz.sha256"), sha256);
        Files.writeString(archive, "savEd");
        RunStep check = order("chat-2", "check").toBuilder()
                .setBackupHop("chat-1.1")
                .setBackupSha256(sha256)
                .build();
        assertThatThrownBy(() -> backups.verified(check, new Progress(Clock.systemUTC(), sample -> {})))
                .isInstanceOf(ActionFailure.class);

        assertThat(BackupStore.inventory(layout, "n1", List.of()).getArchivesList())
                .isEmpty();
        assertThat(BackupStore.inventory(layout, "n1", List.of()).getDamagedList())
                .containsExactly("chat-1.1");

        // File times have the resolution of the kernel's tick.
        await().untilAsserted(() -> {
            Files.writeString(archive, "saved");
            assertThat(BackupStore.inventory(layout, "n1", List.of()).getArchivesList())
                    .containsExactly("chat-1.1/" + sha256);
        });
    }

    @Test
    void anUnreadableDirectoryIsNotAnEmptyList() throws IOException {
        Files.createFile(data.resolve("backups"));
        assertThat(new BackupStore(new DataLayout(data), 3).list(1).getProblemsList())
                .hasSize(1);
    }

    private static List<String> hops(BackupStore backups) {
        return backups.list(1).getBackupsList().stream().map(Backup::getHop).toList();
    }

    @Test
    void whatIsSavedIsListedNewestFirstAlsoByTheNextProcess() throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 3);
        backUp(backups, "chat-1");
        Path newer = backUp(backups, "chat-2");

        BackupStore next = new BackupStore(new DataLayout(data), 3);
        assertThat(hops(next)).containsExactly("chat-2.1", "chat-1.1");
        Backup first = next.list(7).getBackups(0);
        assertThat(first.getRollout()).isEqualTo("chat-2");
        assertThat(first.getNode()).isEqualTo("n1");
        assertThat(first.getVersion()).isEqualTo("1.0");
        assertThat(first.getPath()).isEqualTo(newer.toString());
        assertThat(first.getSha256()).isEqualTo(Digests.of(newer));
        assertThat(first.getSizeBytes()).isEqualTo(5);
        assertThat(first.getFiles()).isEqualTo(2);
        assertThat(first.getVerified()).isTrue();
        assertThat(first.getProblem()).isEmpty();
        assertThat(next.list(7).getRequestId()).isEqualTo(7);
    }

    @Test
    void theListSaysWhatIsGoneOrAnotherSize() throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 3);
        Files.delete(backUp(backups, "chat-1"));
        Files.writeString(backUp(backups, "chat-2"), "longer than before");
        assertThat(backups.list(1).getBackupsList())
                .extracting(Backup::getProblem)
                .containsExactly("expected an archive of 5 bytes, found 18", "the archive is missing");
    }

    @Test
    void aRecordThatIsBrokenHidesNoOther() throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 3);
        backUp(backups, "chat-1");
        backUp(backups, "chat-2");
        Files.write(data.resolve("backups/chat-1.1/.made-n1"), new byte[] {-1, -1});
        assertThat(hops(backups)).containsExactly("chat-2.1");
        assertThat(backups.list(1).getProblemsList()).singleElement().asString().contains("chat-1.1/.made-n1");
    }

    @Test
    void aCleanupKeepsTheNewest() throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 2);
        for (int i = 1; i <= 5; i++) {
            backUp(backups, "chat-" + i);
        }
        backups.done(order("chat-5", "cleanup"), Phase.CLEANUP, Map.of(), T0);
        assertThat(hops(backups)).containsExactly("chat-5.1", "chat-4.1");
        try (var left = Files.list(data.resolve("backups"))) {
            assertThat(left).hasSize(2);
        }
    }

    @Test
    void aCleanupKeepsWhatTheRolloutInProgressHasSavedOrRollsBackTo() throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 1);
        for (int i = 1; i <= 4; i++) {
            backUp(backups, "chat-" + i);
        }
        RunStep cleanup =
                order("chat-3", "cleanup").toBuilder().addKeepBackups("chat-1").build();
        backups.done(cleanup, Phase.CLEANUP, Map.of(), T0);
        assertThat(hops(backups)).containsExactly("chat-4.1", "chat-3.1", "chat-1.1");
    }

    @Test
    void aCompletedBackupIsNotDiscardedAsIncomplete() throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 1);
        Path archive = backUp(backups, "chat-1");
        backups.discardIncomplete(archive.resolveSibling(""));
        assertThat(archive).exists();
    }

    @Test
    void whatNobodyRecordedStays() throws IOException {
        BackupStore backups = new BackupStore(new DataLayout(data), 1);
        Path old = Files.createDirectories(data.resolve("backups/chat-0.1/n1"));
        backUp(backups, "chat-1");
        backUp(backups, "chat-2");
        backups.done(order("chat-2", "cleanup"), Phase.CLEANUP, Map.of(), T0);
        assertThat(old).exists();
        assertThat(hops(backups)).containsExactly("chat-2.1");
    }
}
