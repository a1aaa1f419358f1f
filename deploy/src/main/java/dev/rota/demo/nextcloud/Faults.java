package dev.rota.demo.nextcloud;

import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Mending;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Ways to make a phase fail, each with a cause that real servers have. */
final class Faults {
    static final List<String> PHASES = List.of("backup", "check", "migrate", "stage", "start");

    private final MariaDb database;
    private final Mending mending;

    Faults(MariaDb database, Mending mending) {
        this.database = database;
        this.mending = mending;
    }

    void inject(String phase, Node node) throws IOException {
        switch (phase) {
            case "stage" -> {
                // A foreign directory occupies the path where the next release will be unpacked.
                Path place = Files.createDirectories(node.releases().resolve(Releases.VERSIONS.get(1)));
                mending.add("rmdir " + place);
            }
            case "check" -> {
                // Maintenance mode is already on, and would stay on after the upgrade.
                Path file = node.root().resolve("config/config.php");
                Files.writeString(
                        file, Files.readString(file).replace("'maintenance' => false", "'maintenance' => true"));
                mending.add("sed -i \"s/'maintenance' => true/'maintenance' => false/\" " + file);
            }
            case "backup" -> {
                // A file occupies the dump's destination.
                mending.add("rm "
                        + Files.writeString(
                                Files.createDirectories(node.reloads()).resolve("rota-dump"), ""));
            }
            case "migrate" -> {
                // The column that the upgrade to 26 adds already exists.
                database.change("nextcloud", "ALTER TABLE oc_files ADD COLUMN mtime BIGINT");
                mending.add(database.command("nextcloud", "ALTER TABLE oc_files DROP COLUMN mtime"));
            }
            case "start" -> {
                Path file = Files.writeString(node.root().resolve("config/fault-start"), "");
                mending.add("rm " + file);
            }
            default ->
                throw new IllegalArgumentException(
                        "Nextcloud can be made to fail in " + String.join(", ", PHASES) + ", not in " + phase);
        }
    }
}
