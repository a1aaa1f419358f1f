package dev.rota.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;

/** Random access to the bytes of an archive, with the contract of {@link java.nio.channels.FileChannel#read(ByteBuffer, long)}. */
@FunctionalInterface
public interface ArchiveSource {
    int read(ByteBuffer into, long offset) throws IOException;

    /** The first bytes in order. Failures of the source are thrown as {@link java.io.UncheckedIOException}. */
    default InputStream stream(long size) {
        return Channels.newInputStream(new SourceChannel(this, size));
    }
}
