package dev.rota.agent.file;

import dev.rota.archive.ZstdLibrary;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Chooses where JNA unpacks its native library. JNA tries only one directory, which must not be mounted noexec. */
public final class JnaLibrary {
    private static final String DIRECTORY = "jna.tmpdir";

    private JnaLibrary() {}

    /** Takes the first usable one of the directories that zstd tries. It loads nothing, and does nothing once one is chosen. */
    public static void locate(Path... directories) {
        if (System.getProperty(DIRECTORY) == null) {
            // Otherwise JNA runs ldconfig. Only the C library is used, which is loaded already.
            System.setProperty("jna.platform.library.path", "");
            ZstdLibrary.candidates(directories).stream()
                    .filter(JnaLibrary::allowsPrograms)
                    .findFirst()
                    .ifPresent(directory -> System.setProperty(DIRECTORY, directory.getAbsolutePath()));
        }
    }

    private static boolean allowsPrograms(File directory) {
        try {
            File probe = Files.createTempFile(directory.toPath(), ".rota-", "").toFile();
            boolean allowed = probe.setExecutable(true) && probe.canExecute();
            Files.delete(probe.toPath());
            return allowed;
        } catch (IOException unwritable) {
            return false;
        }
    }
}
