package dev.rota.coordinator.journal.storage;

import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A consistent, private copy of a journal, which may be in use. The original is neither locked nor changed.
 *
 * <p>The commit index is copied first, then the records, then the snapshot. Committed records never change, and a file
 * of records is deleted only after a snapshot has replaced it. The copy therefore has every record up to that index.
 */
public final class JournalCopy implements AutoCloseable {
    private final Path directory;
    private final RecordLog log;
    private final MemberIdentity identity;
    private final boolean superseded;

    private JournalCopy(Path directory, RecordLog log, MemberIdentity identity, boolean superseded) {
        this.directory = directory;
        this.log = log;
        this.identity = identity;
        this.superseded = superseded;
    }

    /**
     * Copies and checks the journal of the coordinator with this name.
     *
     * @throws IllegalArgumentException if there is no journal
     * @throws JournalException if it is another coordinator's
     */
    public static JournalCopy of(Path journal, String name) throws IOException, JournalException {
        requireJournal(journal);
        Path directory = Files.createTempDirectory("rota-journal");
        try {
            while (!copy(journal, directory)) {
                clear(directory);
            }
            DiskFiles files = new DiskFiles(directory);
            MemberIdentity identity =
                    MemberIdentity.open(files, name, UUID.randomUUID().toString(), journal.toString());
            RecordLog log = RecordLog.open(files, JournalLimits.DEFAULT.segmentBytes());
            return new JournalCopy(directory, log, identity, Files.exists(journal.resolve(Tombstone.FILE)));
        } catch (IOException | JournalException | RuntimeException e) {
            clear(directory);
            Files.delete(directory);
            if (e instanceof DamagedJournalException) {
                throw new IOException(
                        String.valueOf(e.getMessage()).replace(directory.toString(), journal.toString()), e);
            }
            throw e;
        }
    }

    /** Refuses a directory without a journal. */
    public static void requireJournal(Path journal) {
        if (Files.notExists(journal.resolve(JournalTerm.FILE))) {
            throw new IllegalArgumentException(
                    journal + " contains no journal; check 'data' in the configuration, or start the coordinator once");
        }
    }

    /** Returns false if the coordinator deleted records meanwhile, as it does after a snapshot. */
    private static boolean copy(Path journal, Path to) throws IOException {
        Files.write(to.resolve(JournalTerm.FILE), metadata(journal.resolve(JournalTerm.FILE)));
        List<String> names = new DiskFiles(journal).names();
        for (String name : names) {
            if (name.startsWith(RecordLog.FIRST) || name.equals(MemberIdentity.FILE)) {
                try {
                    Files.write(to.resolve(name), Files.readAllBytes(journal.resolve(name)));
                } catch (NoSuchFileException e) {
                    if (Files.isSymbolicLink(journal.resolve(name))) {
                        throw e;
                    }
                    return false;
                }
            }
        }
        Path snapshot = journal.resolve(Snapshot.FILE);
        if (Files.exists(snapshot)) {
            Files.write(to.resolve(Snapshot.FILE), Files.readAllBytes(snapshot));
        }
        return true;
    }

    /** The file is overwritten in place, so a single read can be torn. A torn commit index would read as 0. */
    private static byte[] metadata(Path file) throws IOException {
        byte[] first;
        byte[] second = Files.readAllBytes(file);
        do {
            first = second;
            second = Files.readAllBytes(file);
        } while (!Arrays.equals(first, second));
        return second;
    }

    /** The highest term that the coordinator has seen. */
    public long term() {
        return log.currentTerm();
    }

    /** The index of the last record that is known to be committed. */
    public long committed() {
        return log.committed();
    }

    /** The index of the last record. */
    public long last() {
        return log.last();
    }

    /** The term of the last record. */
    public long lastTerm() {
        return log.lastTerm();
    }

    /** Whether the cluster was restored or recovered without this journal. */
    public boolean superseded() {
        return superseded;
    }

    /** The voters after a record, which must not be older than the snapshot. */
    public Roster roster(long index) throws IOException {
        for (long i = index; i > log.snapshotIndex(); i--) {
            byte[] record = log.read(i).payload();
            if (Frame.isRoster(record)) {
                return Frame.parse(record).roster();
            }
        }
        return log.snapshot().map(Snapshot::roster).orElse(identity.roster());
    }

    /** The state in the snapshot, if there is one. */
    public Optional<byte[]> snapshot() {
        return log.snapshot().map(Snapshot::state);
    }

    /** Passes on the entries after the snapshot, up to an index. */
    public void replay(long index, Consumer<byte[]> entries) throws IOException {
        for (long i = log.snapshotIndex() + 1; i <= index; i++) {
            Frame frame = Frame.parse(log.read(i).payload());
            if (frame.kind() == Frame.Kind.ENTRY) {
                entries.accept(frame.payload());
            }
        }
    }

    @Override
    public void close() throws IOException {
        log.close();
        clear(directory);
        Files.delete(directory);
    }

    private static void clear(Path directory) throws IOException {
        for (String name : new DiskFiles(directory).names()) {
            Files.delete(directory.resolve(name));
        }
    }
}
