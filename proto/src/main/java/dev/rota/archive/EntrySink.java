package dev.rota.archive;

import java.io.IOException;
import java.io.InputStream;

/** Receives the entries of an archive in order. */
@FunctionalInterface
public interface EntrySink {
    /** Takes an entry. It need not read the content, and must not close it. */
    void accept(ArchiveEntry entry, InputStream content) throws IOException;

    /** Takes a directory that the next entry needs and that the archive has not listed. */
    default void impliedDirectory(RawPath name) throws IOException {}
}
