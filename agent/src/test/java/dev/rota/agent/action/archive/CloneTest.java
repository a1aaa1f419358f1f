package dev.rota.agent.action.archive;

import static dev.rota.agent.action.archive.StoreBench.assertState;
import static dev.rota.agent.action.archive.StoreBench.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.store.ClonePlaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups on real file systems, as loop mounts. */
@Tag("core")
class CloneTest {
    @TempDir
    Path dir;

    private Path disk;

    @AfterEach
    void unmount() throws IOException, InterruptedException {
        Shell.run(dir, "! mountpoint -q disk || umount disk");
    }

    private void mount(String type) throws IOException, InterruptedException {
        assumeThat(RunAs.agentIsRoot()).isTrue();
        assumeThat(Shell.run(
                        dir,
                        "truncate -s 400M image; mkdir disk; mkfs.%s -q image >/dev/null 2>&1 && mount -o loop image disk && echo mounted || true"
                                .formatted(type)))
                .isEqualTo("mounted\n");
        disk = dir.resolve("disk");
    }

    @ParameterizedTest
    @CsvSource({"xfs, true", "xfs, false", "btrfs, true", "btrfs, false"})
    void clonesTakeNoRoomAndOutlastChanges(String type, boolean backupsOnThatDisk)
            throws ActionFailure, IOException, InterruptedException {
        mount(type);
        StoreBench store = new StoreBench(disk, (backupsOnThatDisk ? disk : dir).resolve("data"));
        RandomChanges changes = new RandomChanges(disk, new Random(7));
        changes.createTree();
        Shell.run(disk, "head -c 100M /dev/urandom >files/video; sync -f .");
        Set<String> expected = describe(store.files);
        long free = DiskSpace.free(disk);
        assertThat(TreeSizes.of(store.context(), store.files, List.of()).cloned())
                .isTrue();

        store.precopy();
        store.backUp("h1");

        assertThat(free - DiskSpace.free(disk)).isLessThan(5 << 20);
        assertThat(Files.isSymbolicLink(store.tree("h1"))).isEqualTo(!backupsOnThatDisk);
        assertThat(store.output.toString().contains("does not protect")).isEqualTo(!backupsOnThatDisk);
        Shell.run(disk, "printf change | dd of=files/video conv=notrunc status=none");
        changes.apply(10);
        store.backUp("h2");
        FileTrees.delete(store.places.backup("h2", "n1"));
        new ClonePlaces(store.places.backups()).sweep();
        store.rollBack("h1");
        assertState(store.files, expected);

        Path copy = Files.createDirectory(dir.resolve("copy"));
        new ArchiveTrees(dir, 0, new Progress(Instant::now, sample -> {}))
                .unpack(store.places.backup("h1", "n1"), copy);
        assertState(copy.resolve("archives/b.tar.zst/files"), expected);

        FileTrees.delete(store.places.backup("h1", "n1"));
        new ClonePlaces(store.places.backups()).sweep();
        assertThat(Shell.run(disk, "ls -A")).doesNotContain("clones");
    }

    @Test
    void backupsThatTheOperatorHasPlacedHaveTheirOwnCopy() throws ActionFailure, IOException, InterruptedException {
        mount("xfs");
        Shell.run(
                dir,
                "mkdir data placed disk/files; ln -s ../placed data/backups; head -c 3M /dev/urandom >disk/files/a");
        StoreBench store = new StoreBench(disk, dir.resolve("data"));

        store.backUp("h1");

        assertThat(Shell.run(dir, "ls -A disk; find placed -name '*.zst' -size +2M | wc -l"))
                .isEqualTo("files\n1\n");
    }

    @Test
    void outdatedCopiesGiveWayToTheBackup() throws ActionFailure, IOException, InterruptedException {
        mount("ext4");
        StoreBench store = new StoreBench(dir, disk.resolve("data"));
        store.diskFloorBytes = DiskSpace.free(disk) - (60 << 20);
        Shell.run(dir, "mkdir files; head -c 40M /dev/urandom >files/a");
        store.precopy();
        Shell.run(dir, "head -c 40M /dev/urandom >files/a");

        store.backUp("h1");

        assertState(store.restoreElsewhere("h1"), describe(store.files));
    }
}
