package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageLocksTest {
    @Test
    void namesTheHolderOnlyWhileItHoldsTheLock(@TempDir Path directory) throws IOException {
        Path free = Files.createFile(directory.resolve("free"));
        Path held = Files.createFile(directory.resolve("held"));
        List<Path> files = List.of(directory.resolve("missing"), free, held);

        try (FileChannel channel = FileChannel.open(held, StandardOpenOption.WRITE)) {
            FileLock lock = channel.lock();
            assertThat(PackageLocks.holder(files))
                    .contains("java (process " + ProcessHandle.current().pid() + ") holds the package lock " + held);

            lock.release();
            assertThat(PackageLocks.holder(files)).isEmpty();
        }
    }
}
