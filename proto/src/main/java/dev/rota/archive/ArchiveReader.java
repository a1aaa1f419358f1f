package dev.rota.archive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * Reads an archive of any {@link ArchiveFormat} to its end and checks its checksums. Throws {@link BadArchiveException}
 * if it cannot be unpacked; any other {@link IOException} comes from the source, the sink or this host.
 */
public final class ArchiveReader {
    static final int BUFFER = 128 * 1024;

    private ArchiveReader() {}

    /** Reads a file, and reports the size of each piece read from it. */
    public static void read(Path file, EntryRules rules, LongConsumer progress) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ArchiveSource metered = (into, offset) -> {
                int read = channel.read(into, offset);
                progress.accept(Math.max(0, read));
                return read;
            };
            read(metered, channel.size(), rules);
        }
    }

    /** Reads a source of that many bytes. */
    public static void read(ArchiveSource source, long size, EntryRules rules) throws IOException {
        try (BufferedInputStream in = new BufferedInputStream(source.stream(size), BUFFER)) {
            ArchiveFormat format = ArchiveFormat.of(in);
            if (format == ArchiveFormat.ZIP) {
                ZipReader.read(source, size, rules);
            } else {
                readTar(format, in, rules);
            }
            rules.finish();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void readTar(ArchiveFormat format, InputStream in, EntryRules rules) throws IOException {
        if (format == ArchiveFormat.TAR_ZSTD) {
            ZstdLibrary.load();
        }
        InputStream plain =
                new BufferedInputStream(new DecodedStream(DecodedStream.decode(() -> format.decompress(in))), BUFFER);
        try (TarReader tar = new TarReader(plain)) {
            tar.readEntries(rules);
            // The compressor's checksum follows the padding.
            plain.transferTo(OutputStream.nullOutputStream());
        }
    }
}
