package dev.rota.contract.loader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that belong to somebody else. */
final class Owners {
    private Owners() {}

    /** Makes a directory that does not belong to whoever runs the test. */
    static void anotherThanMe(Path directory) throws IOException {
        if (System.getProperty("user.name").equals("root")) {
            Files.setOwner(
                    Files.createDirectory(directory),
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        } else {
            Files.createSymbolicLink(directory, Path.of("/"));
        }
    }
}
