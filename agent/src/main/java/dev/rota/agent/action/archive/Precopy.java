package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rota.archive.RawPath;
import dev.rota.file.Digests;
import dev.rota.file.DurableFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The files that were archived before the stop, as one backup uses them. A directory holds their archive, an index with each file's
 * {@link FileStamp}, and a seal that is written last.
 */
public final class Precopy {
    static final String BULK = "bulk.tar.zst";
    static final String INDEX = "index";
    private static final String SEAL = "seal";

    private final Path directory;
    private final Bulk bulk;

    /** Whether the backup relies on the copy with that key. */
    private final Map<UUID, Boolean> used = new HashMap<>();

    private long matchedFiles;
    private long matchedBytes;

    /** An entry of the index. They are in the order of the archive. */
    record Copy(RawPath name, UUID key) {
        void write(DataOutputStream out) throws IOException {
            out.writeUTF(name.bytes());
            out.writeLong(key.getMostSignificantBits());
            out.writeLong(key.getLeastSignificantBits());
        }

        static Copy read(DataInputStream in) throws IOException {
            return new Copy(new RawPath(in.readUTF()), new UUID(in.readLong(), in.readLong()));
        }
    }

    private Precopy(Path directory, String sha256) {
        this.directory = directory;
        this.bulk = new Bulk(sha256);
    }

    /** Completes the directory, once its archive is verified and on the disk. */
    static void seal(Path directory, String sha256) throws IOException {
        DurableFiles.write(directory.resolve(SEAL), sha256 + " " + state(directory));
    }

    /** There is no time to read the archive again after the stop. */
    private static String state(Path directory) throws IOException {
        return Digests.of(directory.resolve(INDEX))
                + new TreeMap<>(Files.readAttributes(directory.resolve(BULK), "unix:ino,size,lastModifiedTime"));
    }

    /** The room that deleting the precopy would free. */
    public static long room(Path directory) throws IOException {
        Path file = directory.resolve(BULK);
        return Files.exists(file) && (int) Files.getAttribute(file, "unix:nlink") == 1 ? Files.size(file) : 0;
    }

    /** Compares the precopy with the files of a backup. Empty if there is none, or it is incomplete or was altered. */
    static Optional<Precopy> open(Path directory, BackupSource source, List<Path> paths) throws IOException {
        String[] seal =
                DurableFiles.readText(directory.resolve(SEAL)).orElse("").split(" ", 2);
        if (seal.length < 2
                || !Files.exists(directory.resolve(BULK))
                || !Files.exists(directory.resolve(INDEX))
                || !seal[1].equals(state(directory))) {
            return Optional.empty();
        }
        Precopy precopy = new Precopy(directory, seal[0]);
        try (DataInputStream index = precopy.index()) {
            while (index.available() > 0) {
                precopy.used.put(Copy.read(index).key(), false);
            }
        }
        source.visitEntries(paths, (file, name, found) -> {
            if (precopy.key(file, name, found).isPresent()) {
                precopy.matchedFiles++;
                precopy.matchedBytes += found.size();
            }
        });
        return Optional.of(precopy);
    }

    /** The size of the files that have not changed since they were copied. */
    long unchangedBytes() {
        return matchedBytes;
    }

    boolean hasOutdatedCopies() {
        return matchedFiles < used.size();
    }

    /** Whether the copy of this file is current. If so, the backup now relies on it. */
    boolean use(Path file, RawPath name, BasicFileAttributes found) throws IOException {
        Optional<UUID> key = key(file, name, found);
        key.ifPresent(current -> used.put(current, true));
        return key.isPresent();
    }

    private Optional<UUID> key(Path file, RawPath name, BasicFileAttributes found) throws IOException {
        return FileStamp.of(file, found).map(stamp -> stamp.key(name)).filter(used::containsKey);
    }

    /** Adds the list of the used copies to the backup's archive. */
    void addList(ArchiveWriter writer) throws IOException {
        Path list = directory.resolve("used");
        try (DataInputStream index = index();
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(list))) {
            while (index.available() > 0) {
                Copy copy = Copy.read(index);
                if (used.getOrDefault(copy.key(), false)) {
                    out.write((copy.name().bytes() + "\0").getBytes(ISO_8859_1));
                }
            }
        }
        writer.addFound(list, bulk.listName(), Files.readAttributes(list, BasicFileAttributes.class));
    }

    /** Makes the copies part of the backup. A hard link keeps them for a backup that is repeated. */
    Bulk placeBeside(Path archive) throws IOException {
        try {
            Files.createLink(bulk.beside(archive), directory.resolve(BULK));
        } catch (FileAlreadyExistsException repeated) {
            // The name holds the digest.
        } catch (FileSystemException noHardLinks) {
            Files.move(directory.resolve(BULK), bulk.beside(archive));
        }
        return bulk;
    }

    private DataInputStream index() throws IOException {
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(directory.resolve(INDEX))));
    }
}
