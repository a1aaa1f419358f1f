package dev.rota.agent.host;

import dev.rota.contract.text.Labelled;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** How far the restore of a node or a coordinator has got on this host, so that it can be repeated after an interruption. */
record RestoreRecord(String name) {
    static final Path DIRECTORY = Path.of("/var/lib/rota-restore");

    /** Each is a file, whose content may say more. */
    enum Mark implements Labelled {
        /** Holds the snapshot's id. */
        BEGUN,
        /** Says which data was on the host before. */
        SURVIVED,
        /** The host had no release, so that of the copy is used. */
        NEEDS_RELEASE,
        /** The product has its release, its files and its directories. */
        FILES,
        /** The recipe has made the host ready, and the data may be restored at any time. */
        PREPARED,
        DONE
    }

    boolean has(Mark mark) {
        return Files.exists(file(mark));
    }

    String read(Mark mark) throws IOException {
        return DurableFiles.readText(file(mark)).orElse("");
    }

    Instant time(Mark mark) throws IOException {
        return Files.getLastModifiedTime(file(mark)).toInstant();
    }

    void set(Mark mark, String content) throws IOException {
        DurableFiles.directories(DIRECTORY.resolve(name));
        DurableFiles.write(file(mark), content);
    }

    private Path file(Mark mark) {
        return DIRECTORY.resolve(name).resolve(mark.label());
    }
}
