package dev.rota.demo.standin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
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
        try (ReleaseArchive archive = new ReleaseArchive(file)) {
            for (Map.Entry<String, String> text : texts.entrySet()) {
                archive.add(
                        text.getKey(),
                        text.getValue().getBytes(StandardCharsets.UTF_8),
                        mode(text.getValue()) == PROGRAM);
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
                zip.putArchiveEntry(entry);
                zip.write(text.getValue().getBytes(StandardCharsets.UTF_8));
                zip.closeArchiveEntry();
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
}
