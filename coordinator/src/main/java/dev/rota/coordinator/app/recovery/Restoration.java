package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.Ownership;
import dev.rota.coordinator.journal.storage.DiskFiles;
import dev.rota.coordinator.journal.storage.Generation;
import dev.rota.coordinator.port.JournalException;
import dev.rota.file.Digests;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.io.input.TeeInputStream;

/**
 * Restores a verified backup without overwriting anything. Each file gets its name when it is complete, and the journal
 * comes last, so an interrupted restore can be repeated.
 */
final class Restoration {
    private static final int PRIVATE_DIRECTORY = 0b111_000_000;
    private static final int PUBLIC_DIRECTORY = 0b111_101_101;
    private static final int PERMISSIONS = 0b111_111_111;

    private final Backup backup;
    private final ConfigOutline config;
    private final RestoredOwners owners;
    private final List<Path> kept;

    private Restoration(Backup backup, ConfigOutline config, RestoredOwners owners, List<Path> kept) {
        this.backup = backup;
        this.config = config;
        this.owners = owners;
        this.kept = kept;
    }

    /** Checks that the backup can be restored here. Changes nothing. */
    static Restoration prepare(Backup backup, ConfigOutline config) throws IOException {
        if (!config.name().equals(backup.manifest().coordinator())) {
            throw new IllegalArgumentException("the backup is of coordinator "
                    + backup.manifest().coordinator() + ", but " + config.file() + " configures " + config.name()
                    + "; restore it on that coordinator's host, or with a --config that does not exist yet");
        }
        Path journal = DataLayout.journal(config.data());
        if (Files.exists(journal, LinkOption.NOFOLLOW_LINKS)) {
            throw occupied(journal + " exists", config);
        }
        List<Path> kept = new ArrayList<>();
        for (Map.Entry<String, String> file : backup.files().entrySet()) {
            Path target = BackupLayout.target(config, file.getKey());
            if (Files.exists(target, LinkOption.NOFOLLOW_LINKS) && !hasDigest(target, file.getValue())) {
                if (target.startsWith(config.data()) && !target.equals(config.file())) {
                    throw occupied(target + " differs from the backup", config);
                }
                kept.add(target);
            }
        }
        return new Restoration(backup, config, RestoredOwners.of(backup.manifest(), config.data()), kept);
    }

    private static IOException occupied(String problem, ConfigOutline config) {
        return new IOException(problem + ", and a restore never overwrites data; nothing was changed. Stop the"
                + " coordinator and move " + config.data() + " or its contents away first");
    }

    private static boolean hasDigest(Path file, String sha256) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        return Digests.of(file).equals(sha256);
    }

    /** The existing files outside the data directory that differ from the backup. They are left as they are. */
    List<Path> kept() {
        return kept;
    }

    /** Writes the missing files, and a journal with this state. */
    void run(Generation generation, byte[] state) throws IOException, JournalException {
        createDirectory(config.data());
        Path data = config.data().toRealPath();
        owners.give(data);
        Backup.forEach(backup.file(), (entry, content) -> {
            if (BackupLayout.isFile(entry.getName())) {
                restore(entry, content, BackupLayout.target(config, entry.getName()));
            }
        });
        Path journal = DataLayout.journal(data);
        Path staged = Directories.staging(data.resolve(".journal.partial"));
        generation.start(new DiskFiles(staged), config.name(), state, journal.toString());
        Ownership.inherit(staged);
        Directories.publish(staged, journal);
    }

    private void restore(TarArchiveEntry entry, InputStream content, Path target) throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Path directory = target.resolveSibling("");
        createDirectory(directory);
        Path partial = entry.isDirectory()
                ? Files.createTempDirectory(directory, ".rota-restore")
                : Files.createTempFile(directory, ".rota-restore", ".partial");
        try {
            if (!entry.isDirectory()) {
                write(entry, content, partial);
            }
            setMode(partial, (entry.getMode() & PERMISSIONS) | (entry.isDirectory() ? PRIVATE_DIRECTORY : 0));
            if (target.startsWith(config.data())) {
                owners.give(partial);
            } else {
                owners.give(partial, entry.getUserName(), entry.getGroupName());
            }
            Directories.publish(partial, target);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void write(TarArchiveEntry entry, InputStream content, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            if (!Digests.of(new TeeInputStream(content, out))
                    .equals(backup.files().get(entry.getName()))) {
                throw new IOException(backup.file() + " has changed since it was verified; repeat the restore");
            }
        }
    }

    private void createDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.resolveSibling("");
        createDirectory(parent);
        Files.createDirectory(directory);
        boolean inData = directory.startsWith(config.data());
        setMode(directory, inData ? PRIVATE_DIRECTORY : PUBLIC_DIRECTORY);
        if (inData) {
            owners.give(directory);
        }
        DurableFiles.sync(parent);
    }

    private static void setMode(Path file, int mode) throws IOException {
        Files.setAttribute(file, "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
    }
}
