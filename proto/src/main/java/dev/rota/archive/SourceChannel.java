package dev.rota.archive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;

/** Adapts a source for the decoders. Its failures are unchecked, which tells them from those of a damaged archive. */
final class SourceChannel implements SeekableByteChannel {
    private final ArchiveSource source;
    private final long size;
    private long position;

    SourceChannel(ArchiveSource source, long size) {
        this.source = source;
        this.size = size;
    }

    @Override
    public int read(ByteBuffer into) {
        int limit = into.limit();
        try {
            into.limit(into.position() + (int) Math.max(0, Math.min(into.remaining(), size - position)));
            int read = position >= size ? -1 : source.read(into, position);
            position += Math.max(0, read);
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            into.limit(limit);
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long to) throws IOException {
        if (to < 0) {
            throw new IOException("negative offset");
        }
        position = to;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int write(ByteBuffer from) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long to) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {
        // The source belongs to the caller.
    }
}
