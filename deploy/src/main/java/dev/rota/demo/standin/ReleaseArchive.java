package dev.rota.demo.standin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** A reproducible tar.gz: the same files always give the same bytes. */
public final class ReleaseArchive implements AutoCloseable {
    private static final int EXECUTABLE = 0755;

    private final TarArchiveOutputStream tar;

    /** Creates the archive, replacing an existing file. */
    public ReleaseArchive(Path file) throws IOException {
        this(file, Deflater.DEFAULT_COMPRESSION);
    }

    public ReleaseArchive(Path file, int compressionLevel) throws IOException {
        GzipParameters gzip = new GzipParameters();
        gzip.setCompressionLevel(compressionLevel);
        tar = new TarArchiveOutputStream(new GzipCompressorOutputStream(Files.newOutputStream(file), gzip));
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    }

    /** Adds a file, preserving whether it is executable. */
    public void file(String name, Path original) throws IOException {
        add(name, Files.readAllBytes(original), Files.isExecutable(original));
    }

    /** Adds a file with that text. */
    public void text(String name, String text) throws IOException {
        add(name, text.getBytes(StandardCharsets.UTF_8), false);
    }

    public void add(String name, byte[] bytes, boolean executable) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(bytes.length);
        entry.setModTime(0);
        if (executable) {
            entry.setMode(EXECUTABLE);
        }
        tar.putArchiveEntry(entry);
        tar.write(bytes);
        tar.closeArchiveEntry();
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
