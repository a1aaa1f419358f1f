package dev.rota.demo.standin;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Packs the releases of stand-ins. Files that begin with {@code #!} are executable. */
public final class ReleasePackage {
    private static final int PROGRAM = 0100755;
    private static final int FILE = 0100644;

    private ReleasePackage() {}

    /** Creates a tar.gz from file contents by name. A name that ends with a slash is a directory. */
    public static Path tarGz(Path file, Map<String, String> texts) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        try (OutputStream raw = Files.newOutputStream(file);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(raw))) {
            for (Map.Entry<String, String> text : texts.entrySet()) {
                byte[] bytes = text.getValue().getBytes(StandardCharsets.UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry(text.getKey());
                entry.setSize(bytes.length);
                entry.setModTime(0);
                if (!entry.isDirectory()) {
                    entry.setMode(mode(text.getValue()));
                }
                put(tar, entry, bytes);
            }
        }
        return file;
    }

    /** Like {@link #tarGz}, but creates a zip. */
    public static Path zip(Path file, Map<String, String> texts) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(file)) {
            for (Map.Entry<String, String> text : texts.entrySet()) {
                ZipArchiveEntry entry = new ZipArchiveEntry(text.getKey());
                entry.setTime(0);
                if (!entry.isDirectory()) {
                    entry.setUnixMode(mode(text.getValue()));
                }
                put(zip, entry, text.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    /** Unpacks such a zip. */
    public static void unzip(Path file, Path directory) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path to = directory.resolve(entry.getName());
                Files.createDirectories(to.resolveSibling(""));
                Files.write(to, zip.readAllBytes());
                if (mode(Files.readString(to)) == PROGRAM && !to.toFile().setExecutable(true)) {
                    throw new IOException("cannot make " + to + " executable");
                }
            }
        }
    }

    private static int mode(String text) {
        return text.startsWith("#!") ? PROGRAM : FILE;
    }

    private static <E extends ArchiveEntry> void put(ArchiveOutputStream<E> archive, E entry, byte[] bytes)
            throws IOException {
        archive.putArchiveEntry(entry);
        archive.write(bytes);
        archive.closeArchiveEntry();
    }
}
