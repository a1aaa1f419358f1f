package dev.rota.cli.command.catalogue;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Packs files into a reproducible tar.gz under their base names. */
public final class ModuleArchive {
    private static final int NAME_BYTES = 100;

    private ModuleArchive() {}

    /** The last part of a path. */
    public static String name(Path path) {
        Path name = path.toAbsolutePath().normalize().getFileName();
        return name == null ? "" : name.toString();
    }

    public static void write(List<Path> files, Path to) throws IOException {
        List<Path> sorted =
                files.stream().sorted(Comparator.comparing(ModuleArchive::name)).toList();
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(to)), "UTF-8")) {
            // Nothing is truncated, since longer names are refused. The default mode also rejects a name that just
            // fits.
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_TRUNCATE);
            for (Path file : sorted) {
                tar.putArchiveEntry(entry(file));
                Files.copy(file, tar);
                tar.closeArchiveEntry();
            }
        }
    }

    /** A world-readable file without an owner or a modification time. */
    private static TarArchiveEntry entry(Path file) throws IOException {
        if (name(file).getBytes(StandardCharsets.UTF_8).length > NAME_BYTES) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "the name of " + file + " is longer than " + NAME_BYTES + " bytes, the limit for a module file");
        }
        TarArchiveEntry entry = new TarArchiveEntry(name(file));
        entry.setSize(Files.size(file));
        entry.setModTime(0);
        return entry;
    }
}
