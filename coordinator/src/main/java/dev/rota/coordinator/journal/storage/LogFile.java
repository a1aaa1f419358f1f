package dev.rota.coordinator.journal.storage;

import java.io.IOException;

/** The few file operations the journal needs, each of which tests can make fail. Not thread-safe. */
interface LogFile extends AutoCloseable {
    String name();

    long size() throws IOException;

    /** Fills the buffer from {@code position} on, up to the end of the file, and returns the number of bytes read. */
    int read(byte[] into, long position) throws IOException;

    /** Writes all bytes, or fails with an unknown part of them written. */
    void write(byte[] bytes, long position) throws IOException;

    /** Makes everything written durable. */
    void sync() throws IOException;

    /** Truncates the file durably. */
    void truncate(long size) throws IOException;

    @Override
    void close() throws IOException;
}
