package dev.rota.demo;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Validates the path of the report file. */
final class ReportFile {
    private ReportFile() {}

    /**
     * Checks that the report can be written before the upgrade starts. Preserves the file's content.
     *
     * @throws UsageException naming the option, the file and the reason
     */
    static void check(Path file) throws UsageException {
        Path directory = file.toAbsolutePath().normalize().getParent();
        if (Files.isDirectory(file)) {
            throw cannot(file, "it is a directory");
        }
        if (directory == null || !Files.isDirectory(directory)) {
            throw cannot(file, "there is no directory " + directory);
        }
        boolean there = Files.exists(file);
        try {
            Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
            if (!there) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw cannot(
                    file, e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage()));
        }
    }

    private static UsageException cannot(Path file, String why) {
        return new UsageException("--report " + file + " cannot be written: " + why);
    }
}
