package dev.rota.agent.action.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rota.agent.action.api.Deadline;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageLocksTest {
    @Test
    void namesTheHolderOnlyWhileItHoldsTheLock(@TempDir Path directory) throws IOException, InterruptedException {
        Path free = Files.createFile(directory.resolve("free"));
        Path held = Files.createFile(directory.resolve("held"));
        List<Path> files = List.of(directory.resolve("missing"), free, held);

        try (FileChannel channel = FileChannel.open(held, StandardOpenOption.WRITE)) {
            FileLock lock = channel.lock();
            assertThat(PackageLocks.holder(files))
                    .contains("java (process " + ProcessHandle.current().pid() + ") holds the package lock " + held);

            List<String> output = new ArrayList<>();
            PackageLocks.await(files, new Deadline(Instant.now().plusSeconds(60), Clock.systemUTC()), line -> {
                output.add(line);
                assertThatCode(lock::release).doesNotThrowAnyException();
            });
            assertThat(String.join("", output))
                    .startsWith("waiting: java (process ")
                    .endsWith("is free\n");
            assertThat(PackageLocks.holder(files)).isEmpty();
        }
    }
}
