package dev.rota.coordinator.journal.storage;

import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Implements {@link JournalFiles} on a directory. */
public final class DiskFiles implements JournalFiles {
    private final Path directory;

    public DiskFiles(Path directory) {
        this.directory = directory;
    }

    @Override
    public LogFile open(String name) throws IOException {
        Path path = directory.resolve(name);
        boolean created = !Files.exists(path);
        DiskFile file = new DiskFile(path);
        if (created) {
            DurableFiles.sync(directory);
        }
        return file;
    }

    @Override
    public List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        DurableFiles.move(directory.resolve(from), directory.resolve(to));
    }

    @Override
    public void delete(String name) throws IOException {
        if (Files.deleteIfExists(directory.resolve(name))) {
            DurableFiles.sync(directory);
        }
    }
}
