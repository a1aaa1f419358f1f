package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The products' scripts, given only the users' files that differ from the backup. */
@Tag("web")
class PartialUserFilesIT {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nextcloud  | restore database, configuration, themes and files | cloud/rota/restored | false
            seafile    | restore databases, configuration and libraries    | cloud/rota/restored | false
            mattermost | restore configuration, plugins and files          | cloud.rota/restored | true
            """)
    void unchangedAndSkippedFilesStay(
            String recipe, String title, String restored, boolean newerStay, @TempDir Path temporary)
            throws IOException, InterruptedException {
        Path top = temporary.toRealPath();
        RecipeCommands commands = new RecipeCommands(top);
        commands.program("sqlite3", List.of("sh", "-c", "for file; do :; done; cat >$file", "sh"));
        Files.createDirectories(top.resolve(restored + "/dump/sqlite"));
        commands.write(restored + "/rota-dump/database.sql", "CREATE TABLE t (n);\nCOMMIT;\n");
        for (String file :
                List.of("config/a", "plugins/a", "files/day/edited", "files/day/lost", "files/skipped-now")) {
            commands.write(restored + "/" + file, "saved");
        }
        commands.write(restored + "/files/.rota-replaced-list", "skipped-now\0skipped-then\0tomorrow\0");
        commands.write(restored + "/files/day/.rota-replaced-list", "edited\0newer\0");
        commands.write(restored + "/.rota-skip", top + "/files/skipped-then\n");
        List<String> staying = List.of("day/same", "skipped-now", "skipped-then/a");
        List<String> newer = List.of("day/newer", "tomorrow/a");
        for (List<String> files : List.of(staying, newer, List.of("day/edited"))) {
            for (String file : files) {
                commands.write("files/" + file, "current");
            }
        }
        Files.createDirectories(top.resolve("cloud"));
        Map<String, String> values = new HashMap<>(Map.of("database", "sqlite", "databases", ""));
        Map.of("root", "cloud", "top", "cloud", "reloads", "cloud/rota", "data", "files", "libraries", "files")
                .forEach((name, path) -> values.put(name, top + "/" + path));
        values.putAll(Map.of("database_name", top + "/cloud.db", "skip", top + "/files/skipped-now"));
        List<String> command =
                new ArrayList<>(List.of("env", StepContext.MERGE_PROGRAM + "=" + StepContext.mergeProgram()));
        command.addAll(commands.command(recipe, Phase.RESTORE, true, title, values));

        commands.run(command).orThrow(title);

        Path files = top.resolve("files");
        assertThat(List.of("day/edited", "day/lost"))
                .allSatisfy(file -> assertThat(files.resolve(file)).hasContent("saved"));
        assertThat(staying).allSatisfy(file -> assertThat(files.resolve(file)).hasContent("current"));
        assertThat(newer).allMatch(file -> Files.exists(files.resolve(file)) == newerStay);
        assertThat(files).isDirectoryNotContaining("glob:**/.rota-replaced-list");
        assertThat(files.resolve("day")).isDirectoryNotContaining("glob:**/.rota-replaced-list");
    }
}
