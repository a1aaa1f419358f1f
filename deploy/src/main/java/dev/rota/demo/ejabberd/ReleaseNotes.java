package dev.rota.demo.ejabberd;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Short notes on what each ejabberd release changes, in a directory for each release as ejabberd's own are. */
final class ReleaseNotes {
    /** The releases after the installed one, up to the newest the cluster can be upgraded to; none is left out. */
    static final List<String> VERSIONS = List.of("23.04", "23.10", "24.02", "24.06", "24.07", "24.10", "24.12");

    private ReleaseNotes() {}

    /** Writes the notes of all releases below that directory. */
    static void write(Path directory) throws IOException {
        for (String version : VERSIONS) {
            String name = version + "/upgrade.md";
            Files.createDirectories(directory.resolve(version));
            Files.write(
                    directory.resolve(name),
                    Resources.toByteArray(Resources.getResource(ReleaseNotes.class, "notes/" + name)));
        }
    }
}
