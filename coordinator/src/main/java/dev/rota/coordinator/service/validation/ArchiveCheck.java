package dev.rota.coordinator.service.validation;

import dev.rota.coordinator.port.ArtifactStore.Content;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/** Reads an archive from its first byte to its last, so that a damaged one is refused before any node gets it. */
public final class ArchiveCheck {
    private static final int BUFFER = 256 << 10;

    private ArchiveCheck() {}

    /**
     * What is wrong with an artifact that agents are to unpack; empty when it is a whole tar, tar.gz or zip.
     *
     * @throws IOException when the store cannot be read
     */
    public static Optional<String> problem(Content content) throws IOException {
        return problem(new ContentStream(content));
    }

    /** Checks and closes a stream. */
    static Optional<String> problem(InputStream archive) throws IOException {
        try (InputStream in = new BufferedInputStream(archive, BUFFER)) {
            in.mark(4);
            byte[] head = in.readNBytes(4);
            in.reset();
            if (head.length >= 2 && head[0] == 0x1f && head[1] == (byte) 0x8b) {
                return tar(new BufferedInputStream(new GZIPInputStream(in, BUFFER), BUFFER));
            }
            return head.length == 4 && head[0] == 'P' && head[1] == 'K' ? zip(in) : tar(in);
        } catch (EOFException | ZipException damaged) {
            return Optional.of("it is damaged or cut short: " + damaged.getMessage());
        }
    }

    private static Optional<String> zip(InputStream in) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(in)) {
            byte[] buffer = new byte[BUFFER];
            int entries = 0;
            while (zip.getNextEntry() != null) {
                entries++;
                while (zip.read(buffer) >= 0) {
                    // the checksum is compared at the end of each entry
                }
            }
            return entries > 0 ? Optional.empty() : Optional.of("it is a zip without entries");
        }
    }

    private static Optional<String> tar(InputStream in) throws IOException {
        TarSource source = new TarSource(in);
        try (TarArchiveInputStream tar = new TarArchiveInputStream(source, "UTF-8")) {
            Optional<String> problem = entries(tar, source);
            if (problem.isEmpty()) {
                // The gzip checksum follows the padding.
                in.transferTo(OutputStream.nullOutputStream());
            }
            return problem;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Optional<String> entries(TarArchiveInputStream tar, TarSource source) {
        for (int number = 1; ; number++) {
            TarArchiveEntry entry;
            try {
                entry = source.nextEntry(tar);
            } catch (IOException malformed) {
                return Optional.of(number == 1 ? "it is no tar, tar.gz or zip" : "entry " + number + " is damaged");
            }
            if (entry == null) {
                return number == 1 ? Optional.of("it is an archive without entries") : Optional.empty();
            }
            try {
                tar.skipNBytes(entry.isDirectory() ? 0 : entry.getRealSize());
            } catch (IOException truncated) {
                return Optional.of("it ends in the middle of entry " + entry.getName());
            }
        }
    }

    /**
     * The input of the tar reader, with the checks that the library omits. Failures of the underlying stream are unchecked, to tell them
     * from a malformed tar.
     */
    private static final class TarSource extends ProxyInputStream {
        private static final int RECORD = TarConstants.DEFAULT_RCDSIZE;
        /** The library reads long names and extended headers into memory. */
        private static final int MAX_HEADER_BYTES = 1 << 20;

        private long position;
        private long limit = Long.MAX_VALUE;

        TarSource(InputStream in) {
            super(in);
        }

        @Nullable TarArchiveEntry nextEntry(TarArchiveInputStream tar) throws IOException {
            long header = (position + RECORD - 1) / RECORD * RECORD;
            limit = header + MAX_HEADER_BYTES;
            TarArchiveEntry entry = tar.getNextEntry();
            limit = Long.MAX_VALUE;
            // The library takes a partial header for the end of the archive.
            boolean partial = position == 0 || (position > header && position < header + RECORD);
            if (entry == null ? partial : !entry.isCheckSumOK()) {
                throw new IOException("damaged header");
            }
            return entry;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (position > limit) {
                throw new IOException("oversized header");
            }
            return super.read(into, from, length);
        }

        @Override
        protected void afterRead(int bytes) {
            position += Math.max(0, bytes);
        }

        @Override
        protected void handleIOException(IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the content in order; closing it is for whoever has opened it. */
    static final class ContentStream extends InputStream {
        private final Content content;
        private long offset;

        ContentStream(Content content) {
            this.content = content;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            int read = content.read(ByteBuffer.wrap(into, from, length), offset);
            offset += Math.max(0, read);
            return read;
        }
    }
}
