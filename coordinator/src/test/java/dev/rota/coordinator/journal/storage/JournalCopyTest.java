package dev.rota.coordinator.journal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Longs;
import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalCopyTest {
    @TempDir
    private Path directory;

    @Test
    void aCopyHasEveryCommittedRecordWhileSnapshotsReplaceThem() throws IOException, JournalException {
        AtomicLong committed = new AtomicLong();
        AtomicBoolean stop = new AtomicBoolean();
        try (RecordLog log = open()) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                while (!stop.get()) {
                    committed.set(append(log));
                }
            });
            try {
                for (int copies = 0; !writer.isDone() && (copies < 40 || committed.get() < 100); copies++) {
                    assertCopyReaches(committed.get());
                }
            } finally {
                stop.set(true);
                writer.join();
            }
        }
    }

    private void assertCopyReaches(long acknowledged) throws IOException, JournalException {
        try (JournalCopy copy = JournalCopy.of(directory, "c1")) {
            AtomicLong last =
                    new AtomicLong(copy.snapshot().map(Longs::fromByteArray).orElse(0L));
            copy.replay(
                    copy.committed(),
                    entry -> assertThat(Longs.fromByteArray(entry)).isEqualTo(last.incrementAndGet()));
            assertThat(last.get()).isEqualTo(copy.committed()).isGreaterThanOrEqualTo(acknowledged);
        }
    }

    @Test
    void damageIsReportedWithTheOriginalPath() throws IOException, JournalException {
        try (RecordLog log = open()) {
            append(log);
        }
        byte[] bytes = Files.readAllBytes(directory.resolve("records"));
        bytes[40] ^= 1;
        Files.write(directory.resolve("records"), bytes);

        assertThatThrownBy(() -> JournalCopy.of(directory, "c1"))
                .hasMessageStartingWith(directory.resolve("records") + ": record 1");
        assertThat(directory.resolve("records")).hasBinaryContent(bytes);
    }

    private RecordLog open() throws IOException, JournalException {
        DiskFiles files = new DiskFiles(directory);
        MemberIdentity.open(files, "c1", "one", "journal");
        RecordLog log = RecordLog.open(files, 100);
        log.vote(1, null);
        return log;
    }

    /** Commits a record that contains its index, and takes a snapshot after every fifth. */
    private static long append(RecordLog log) {
        try {
            long index = log.last() + 1;
            log.append(List.of(
                    new LogRecord(1, Frame.entry(Longs.toByteArray(index)).toBytes())));
            log.commit(index);
            if (index % 5 == 0) {
                log.save(new Snapshot(index, 1, Roster.NONE, Longs.toByteArray(index)));
            }
            return index;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
