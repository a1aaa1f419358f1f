package dev.rota.coordinator.app.recovery;

import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** File system steps that backup, restore and recovery share. */
final class Directories {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Directories() {}

    /** A time as part of a file name. */
    static String timestamp(Instant time) {
        return TIMESTAMP.format(time);
    }

    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** Creates an empty, private directory, and discards the files that an interrupted attempt left in it. */
    static Path staging(Path directory) throws IOException {
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            for (Path file : list(directory)) {
                Files.delete(file);
            }
            Files.delete(directory);
        }
        return Files.createDirectory(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Renames a finished file or directory durably. Fails if the name is taken. */
    static void publish(Path finished, Path target) throws IOException {
        DurableFiles.sync(finished);
        Files.move(finished, target);
        DurableFiles.syncParent(target);
    }
}
