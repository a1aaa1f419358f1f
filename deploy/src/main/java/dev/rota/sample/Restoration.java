package dev.rota.sample;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;

/** Checks, restores and creates backup files. */
final class Restoration {
    private Restoration() {}

    /**
     * How many entries a backup has.
     *
     * @throws IOException if it cannot be read completely
     */
    static int check(Path backup) throws IOException {
        return read(backup).size();
    }

    /**
     * Replaces the data of a stopped node with a backup. The node then starts alone. An interrupted restore can be repeated.
     *
     * @return the number of entries
     */
    static int restore(Settings settings, Path backup) throws IOException {
        List<Entry> entries = read(backup);
        Path cluster = settings.data().resolve("cluster");
        Files.createDirectories(settings.data());
        Files.deleteIfExists(cluster);
        try (Store store = new Store(settings.data().resolve("store.log"))) {
            store.wipe();
            store.apply(entries);
        }
        Files.write(cluster, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
        return entries.size();
    }

    /** Writes the entries of a stopped node to a backup, and returns their number. It reads a copy, because opening a log rewrites it. */
    static int dump(Settings settings, Path backup) throws IOException {
        Path copy = Files.copy(
                settings.data().resolve("store.log"),
                backup.resolveSibling(backup.getFileName() + ".new"),
                StandardCopyOption.REPLACE_EXISTING);
        List<Entry> entries;
        try (Store store = new Store(copy)) {
            entries = store.snapshot();
        }
        Files.write(copy, Entry.encode(entries));
        Files.move(copy, backup, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        return entries.size();
    }

    private static List<Entry> read(Path backup) throws IOException {
        byte[] bytes = Files.readAllBytes(backup);
        try {
            List<Entry> entries = Entry.decode(bytes);
            if (Entry.encode(entries).length != bytes.length) {
                throw new IOException(backup + " contains data after its last entry");
            }
            return entries;
        } catch (IllegalArgumentException | NegativeArraySizeException e) {
            throw new IOException(backup + " is damaged: " + e.getMessage(), e);
        }
    }
}
