package dev.rota.coordinator.journal.storage;

import java.io.IOException;
import java.util.List;

/**
 * The journal's file system interface, which tests replace to inject disk faults. Changes are durable when a method
 * returns.
 */
public interface JournalFiles {
    /** Opens a file, creating it if it is missing. */
    LogFile open(String name) throws IOException;

    /** The names of all files. */
    List<String> names() throws IOException;

    /** Atomically renames a closed file, replacing any file with the new name. */
    void rename(String from, String to) throws IOException;

    /** Deletes a closed file if it exists. */
    void delete(String name) throws IOException;

    /** Replaces a file's content atomically, by way of a temporary file. */
    default void replace(String name, String temporary, byte[] content) throws IOException {
        delete(temporary);
        try (LogFile file = open(temporary)) {
            file.write(content, 0);
            file.sync();
        }
        rename(temporary, name);
    }
}
