package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.demo.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Nextcloud's recipe leaves to PHP: about releases and apps. */
@Tag("web")
class NextcloudPhpIT {
    @TempDir
    private Path directory;

    private RecipeCommands commands;
    private Map<String, String> values;

    @BeforeEach
    void installation() throws IOException, InterruptedException {
        commands = new RecipeCommands(directory);
        commands.program("php", commands.tools().php());
        directory = directory.toRealPath();
        values = new TreeMap<>(Map.of(
                "root", directory.toString(),
                "releases", directory.resolve("releases").toString(),
                "release.version", "31.0.4"));
        Files.createDirectories(directory.resolve("apps"));
    }

    private Processes.Outcome check(String title) throws IOException, InterruptedException {
        return commands.execute("nextcloud", Phase.CHECK, false, title, values);
    }

    private Processes.Outcome accepts(String installed) throws IOException, InterruptedException {
        values.put("release.previous", installed);
        return check("the new release accepts the installed one");
    }

    @Test
    void theNewReleaseSaysWhichItAccepts() throws IOException, InterruptedException {
        commands.write("releases/31.0.4/nextcloud/version.php", """
                <?php
                $OC_Version = [31, 0, 4, 1];
                $OC_VersionCanBeUpgradedFrom = ['nextcloud' => ['30.0' => true, '31.0' => true]];
                """);
        assertThat(accepts("30.0.9").exit()).isZero();
        assertThat(accepts("30").exit()).isZero();
        assertThat(accepts("31.0.1").exit()).isZero();
        Processes.Outcome tooOld = accepts("29.0.16");
        assertThat(tooOld.exit()).isEqualTo(1);
        assertThat(tooOld.output()).contains("cannot upgrade from 29.0, only from 30.0, 31.0");
    }

    @Test
    void whatComesNoLongerWithTheReleaseGoes() throws IOException, InterruptedException {
        Path gone = commands.write("settings/ajax/old.php", "");
        Path added = commands.write("mine/x", "");
        commands.write(
                "core/signature.json", "{\"hashes\":{\"core\\/a.php\":\"1\",\"settings\\/ajax\\/old.php\":\"2\"}}");
        commands.write("releases/31.0.4/nextcloud/core/b.php", "");
        String title = "install the new release";
        commands.execute("nextcloud", Phase.INSTALL, false, title, values).orThrow(title);
        assertThat(gone).doesNotExist();
        assertThat(added).exists();
    }

    /** What occ says has warnings in front of it before 35. */
    @Test
    void appsAreFoundBehindWarnings() throws IOException, InterruptedException {
        commands.write("occ", """
                <?php
                file_put_contents(__DIR__ . '/calls', implode(' ', $argv) . "\\n", FILE_APPEND);
                echo "PHP Warning:  something\\n", [
                    'app:list' => '{"enabled":{"calendar":"4.1"},"disabled":[]}',
                    'config:app:get' => $argv[2] === 'calendar' ? 'yes' : 'apps',
                ][$argv[1]] ?? '', "\\n";
                """);
        String title = "record the enabled third-party apps";
        values.put("rollout.id", "cloud-7");
        commands.execute("nextcloud", Phase.DRAIN, false, title, values).orThrow(title);
        assertThat(directory.resolve("calls")).content().contains("config:app:set rota calendar --value=cloud-7 - yes");
    }

    /** The upgrade brings them up to date, and for the database of the backup they would be too new. */
    @Test
    void appsInAnotherDirectoryRollBackWithTheDatabase() throws IOException, InterruptedException {
        commands.program("sqlite3", commands.tools().command("sqlite3"));
        Path app = commands.write("custom_apps/calendar/version", "old");
        for (String directory : List.of("config", "themes", "apps", "data")) {
            commands.write(directory + "/file", "");
        }
        commands.write("occ", """
                <?php
                echo "PHP Warning:  something\\n", '[{"path":"%s\\/apps"},{"path":"%s"}]', "\\n";
                """.formatted(directory, directory.resolve("custom_apps")));
        String database = directory.resolve("data/owncloud.db").toString();
        commands.run(List.of("sqlite3", database, "create table oc_apps (id int)"))
                .orThrow("sqlite3");
        values.putAll(Map.of("database", "sqlite", "database_name", database));
        values.put("reloads", directory.resolve("reloads").toString());
        for (String title : List.of("dump the database", "save apps that are in other directories")) {
            commands.execute("nextcloud", Phase.BACKUP, false, title, values).orThrow(title);
        }
        Path restored = Files.createDirectories(directory.resolve("reloads/restored"));
        for (String saved : List.of("reloads/rota-dump", "config", "themes", "apps", "data")) {
            commands.run(List.of("cp", "-a", directory.resolve(saved).toString(), restored.toString()))
                    .orThrow("cp");
        }
        Files.writeString(app, "new");
        String back = "restore database, configuration, themes and files";
        commands.execute("nextcloud", Phase.RESTORE, true, back, values).orThrow(back);
        assertThat(app).hasContent("old");
    }
}
