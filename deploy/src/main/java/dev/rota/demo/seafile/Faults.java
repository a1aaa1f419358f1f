package dev.rota.demo.seafile;

import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Mending;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Ways to make a phase fail, each with a cause that real clusters have. */
final class Faults {
    static final List<String> PHASES = List.of("backup", "check", "migrate", "stage", "start", "stop");

    private final MariaDb database;
    private final Mending mending;

    Faults(MariaDb database, Mending mending) {
        this.database = database;
        this.mending = mending;
    }

    void inject(String phase, Node node, String target) throws IOException {
        switch (phase) {
            case "stage" -> {
                // A foreign directory occupies the path where the release will be unpacked.
                Path place = Files.createDirectories(node.releases().resolve(target));
                mending.add("rmdir " + place);
            }
            case "check" -> away(node.top().resolve("seahub-data/avatars"));
            case "backup" -> inTheWay(node.top().resolve("rota/dump"));
            case "migrate" -> {
                if (target.startsWith("9.")) {
                    throw new IllegalArgumentException("the upgrade to " + target + " has no SQL that could fail");
                }
                // Rows that violate a new unique key: no check of the schema can find them in advance.
                database.change("seahub_db", "INSERT INTO base_filecomment VALUES (1, 7), (2, 7)");
                mending.add(database.command("seahub_db", "DELETE FROM base_filecomment"));
            }
            case "start", "stop", "verify" -> {
                Path file = Files.writeString(node.top().resolve("fault").resolve(phase), "");
                mending.add("rm " + file);
            }
            default ->
                throw new IllegalArgumentException(
                        "Seafile can be made to fail in " + String.join(", ", PHASES) + ", not in " + phase);
        }
    }

    /** Puts a file at the dumps' destination. */
    private void inTheWay(Path place) throws IOException {
        Files.createDirectories(place.resolveSibling(""));
        mending.add("rm " + Files.writeString(place, ""));
    }

    private void away(Path place) throws IOException {
        Path away = Files.move(place, place.resolveSibling(place.getFileName() + ".away"));
        mending.add("mv " + away + " " + place);
    }
}
