package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the recipes of the three products with users' files skip on a host, and what their restores keep. */
@ParameterizedClass
@CsvSource(
        delimiter = '|',
        value = {
            "nextcloud  | cloud/rota/restored | restore database, configuration, themes and files | restore the database",
            "seafile    | cloud/rota/restored | restore databases, configuration and libraries    | restore the databases",
            "mattermost | cloud.rota/restored | restore configuration, plugins and files | keep the current database, once for all nodes"
        })
class ProductRestoreTest {
    private static final String LIST = "list the paths to skip";

    private final String name;
    private final String restored;
    private final String restoreFiles;
    private final String keepDatabase;

    @TempDir
    private Path top;

    private RecipeRun recipe;

    ProductRestoreTest(String name, String restored, String restoreFiles, String keepDatabase) {
        this.name = name;
        this.restored = restored;
        this.restoreFiles = restoreFiles;
        this.keepDatabase = keepDatabase;
    }

    @BeforeEach
    void installationAndBackup() throws IOException {
        top = top.toRealPath();
        recipe = new RecipeRun(name, top);
        Map.of("root", "cloud", "top", "cloud", "reloads", "cloud/rota", "data", "files", "libraries", "files")
                .forEach((parameter, path) -> recipe.with(parameter, top + "/" + path));
        recipe.with("database", "mysql")
                .with("databases", "database")
                .with("hop.id", "r-2.1")
                .with("node.name", "n1");
        String replaced =
                Files.createDirectory(top.resolve(".rota-replaced-r-2.1-n1")).toString();
        recipe.with("replaced.dir", replaced).variable("ROTA_REPLACED_DIR", replaced);
        recipe.program("mysql", "case $(cat) in *'SELECT node'*) echo n1 ;; *\\'restored\\'*) echo restored ;; esac");
        dumps("first");
        for (String file : new String[] {"dump/database.sql", "rota-dump/database.sql"}) {
            recipe.text(restored + "/" + file, "-- MariaDB dump\n-- Dump completed\n");
        }
        for (String file : new String[] {"config/file", "plugins/file"}) {
            recipe.text(restored + "/" + file, "");
            recipe.text("cloud/" + file, "");
        }
        recipe.text(restored + "/files/letter", "saved");
        recipe.text("files/letter", "changed");
        recipe.text("files/cache/page", "changed");
    }

    private void dumps(String content) throws IOException {
        recipe.program("mysqldump", "echo " + content + "; echo '-- Dump completed'");
    }

    private void run(Phase phase, String title) throws IOException, InterruptedException {
        Ended ended = recipe.run(phase, phase == Phase.RESTORE, title);
        assertThat(ended.asWanted()).as(ended.output()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"files/cache/, files/cache", "link, files/cache link", "files, files files/cache files/letter"})
    void theArchiveGetsRealPaths(String skip, String lines) throws IOException, InterruptedException {
        Files.createSymbolicLink(top.resolve("link"), top.resolve("files/cache"));
        recipe.with("skip", top + "/" + skip);
        run(Phase.BACKUP, LIST);
        assertThat(Files.readAllLines(top.resolve("state/.rota-skip")))
                .filteredOn(line -> !line.startsWith("#"))
                .map(line -> top.relativize(Path.of(line)).toString())
                .containsExactlyInAnyOrder(lines.split(" "));
    }

    @Test
    void aRelativePathIsRefused() throws IOException, InterruptedException {
        Ended ended = recipe.with("skip", "files/cache").run(Phase.CHECK, LIST);
        assertThat(ended.asWanted()).isFalse();
        assertThat(ended.output()).contains("'files/cache', which is no absolute path");
    }

    @Test
    void aRestoreLeavesWhatIsSkippedNow() throws IOException, InterruptedException {
        recipe.text(restored + "/files/cache/page", "saved");
        recipe.with("skip", top + "/files/cache");
        run(Phase.RESTORE, restoreFiles);
        assertThat(top.resolve("files/letter")).hasContent("saved");
        assertThat(top.resolve("files/cache/page")).hasContent("changed");
        assertThat(top.resolve(".rota-replaced-r-2.1-n1/notes.txt")).content().contains("files/cache was not restored");
    }

    @ParameterizedTest
    @CsvSource({"files/cache, saved", "files, changed"})
    void aRestoreLeavesWhatItsBackupHasSkipped(String skipped, String letter) throws IOException, InterruptedException {
        recipe.text(restored + "/.rota-skip", top + "/" + skipped + "\n");
        run(Phase.RESTORE, restoreFiles);
        assertThat(top.resolve("files/letter")).hasContent(letter);
        assertThat(top.resolve("files/cache/page")).hasContent("changed");
    }

    @Test
    void theFirstAttemptKeepsTheDatabase() throws IOException, InterruptedException {
        run(Phase.RESTORE, keepDatabase);
        dumps("half restored");
        run(Phase.RESTORE, keepDatabase);
        assertThat(top.resolve(".rota-replaced-r-2.1-n1/database/database.sql"))
                .content()
                .startsWith("first");
    }

    @Test
    void aDatabaseThatCannotBeKeptIsNotReplaced() throws IOException, InterruptedException {
        recipe.program("mysqldump", "exit 2");
        Ended ended = recipe.run(Phase.RESTORE, true, keepDatabase);
        assertThat(ended.asWanted()).isFalse();
        assertThat(ended.output()).contains("--no-backup");
    }
}
