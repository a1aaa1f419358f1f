package dev.rota.sample;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reads and writes module class files: in a directory, where each is replaced whole, or at any depth in a tar.gz. */
final class ModuleFiles {
    private static final String SUFFIX = ".class";

    private ModuleFiles() {}

    /** The files of a directory by the names of their modules. */
    static Map<String, ModuleFile> in(Path directory) throws IOException {
        Map<String, ModuleFile> files = new TreeMap<>();
        if (Files.isDirectory(directory)) {
            try (Stream<Path> entries = Files.list(directory)) {
                for (Path entry : entries.toList()) {
                    add(files, String.valueOf(entry.getFileName()), Files.readAllBytes(entry));
                }
            }
        }
        return files;
    }

    /** The files of an archive. */
    static Map<String, ModuleFile> inArchive(Path archive) throws IOException {
        Map<String, ModuleFile> files = new TreeMap<>();
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                String name = entry.getName();
                if (name.endsWith(SUFFIX) && !entry.isLink() && !entry.isSymbolicLink()) {
                    add(files, name.substring(name.lastIndexOf('/') + 1), tar.readAllBytes());
                }
            }
        }
        return files;
    }

    private static void add(Map<String, ModuleFile> files, String fileName, byte[] bytes) {
        if (fileName.endsWith(SUFFIX)) {
            String name = fileName.substring(0, fileName.length() - SUFFIX.length());
            files.put(name, new ModuleFile(name, digest(bytes), bytes));
        }
    }

    /** Puts a module's file into a directory, or removes it there. */
    static void put(Path directory, String name, Optional<ModuleFile> file) throws IOException {
        Path place = directory.resolve(name + SUFFIX);
        if (file.isEmpty()) {
            Files.deleteIfExists(place);
            return;
        }
        Files.createDirectories(directory);
        Path fresh = place.resolveSibling(name + ".new");
        Files.copy(new ByteArrayInputStream(file.get().bytes()), fresh, StandardCopyOption.REPLACE_EXISTING);
        Files.move(fresh, place, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
