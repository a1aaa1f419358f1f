package dev.rota.coordinator.runtime.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.rollback.RestorePlanner.Restoring;
import dev.rota.coordinator.plan.rollback.SavedBackup;
import dev.rota.wire.agent.v1.BackupCopy;
import dev.rota.wire.agent.v1.BackupList;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopiedBackupsTest {
    private static final SavedBackup IN_JOURNAL = new SavedBackup(
            "shop-1",
            "shop-1.1",
            Version.parse("1.0"),
            new RollbackSource.Backup("a", Instant.ofEpochSecond(1), 1),
            "n1");
    private static final BackupList COPIES = BackupList.newBuilder()
            .addCopies(copy("c", "shop-9.1", 3).setForeign(true))
            .addCopies(copy("b", "shop-2.1", 2))
            .addCopies(copy("a", "shop-1.1", 1))
            .build();

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',              '',              copy-bbbbbbbb.1 shop-1.1
            shop-2.1,        copy-bbbbbbbb.1, copy-bbbbbbbb.1 shop-1.1
            copy-bbbbbbbb.1, copy-bbbbbbbb.1, copy-bbbbbbbb.1 shop-1.1
            aaaaaaaa,        shop-1.1,        copy-bbbbbbbb.1 shop-1.1
            shop-9.1,        shop-9.1,        copy-bbbbbbbb.1 shop-1.1
            cccccccc,        copy-cccccccc.1, copy-cccccccc.1 copy-bbbbbbbb.1 shop-1.1
            """)
    void aForeignCopyCountsOnlyWhenItsSnapshotIsNamed(String requested, String chosen, String candidates) {
        Restoring merged = CopiedBackups.merged(new Restoring("n1", requested, List.of(IN_JOURNAL), Map.of()), COPIES);

        assertThat(merged.backup()).isEqualTo(chosen);
        assertThat(merged.saved()).extracting(SavedBackup::hop).containsExactly(candidates.split(" ", -1));
    }

    private static BackupCopy.Builder copy(String digit, String hop, long second) {
        BackupCopy.Builder copy =
                BackupCopy.newBuilder().setSnapshot(digit.repeat(64)).setHolder("n1");
        copy.getBackupBuilder()
                .setHop(hop)
                .setSha256(digit)
                .setVersion("1.0")
                .getAtBuilder()
                .setSeconds(second);
        return copy;
    }
}
