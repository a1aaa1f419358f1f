package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.contract.protocol.Phase;
import dev.rota.demo.Processes.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Users' files are put back by the product's own user, who is not root, on disks as servers have them. */
@ParameterizedClass
@CsvSource(
        delimiter = '|',
        value = {
            "nextcloud | restore database, configuration, themes and files | the backup can be restored",
            "seafile   | restore databases, configuration and libraries | the backup can be restored"
        })
@Tag("web")
class UserFilesRestoreIT {
    private final String recipe;
    private final String title;
    private final String checkTitle;

    @TempDir
    private Path directory;

    private RecipeCommands commands;

    UserFilesRestoreIT(String recipe, String title, String checkTitle) {
        this.recipe = recipe;
        this.title = title;
        this.checkTitle = checkTitle;
    }

    @BeforeEach
    void backUpAndContinue() throws IOException, InterruptedException {
        commands = new RecipeCommands(directory);
        directory = directory.toRealPath();
        assumeTrue(
                commands.run(List.of("unshare", "--mount", "true")).exit() == 0,
                "it takes root to mount, and to be somebody else");
        commands.program("sqlite3", List.of("sh", "-c", "for file; do :; done; cat >$file", "sh"));
        commands.write("rota/restored/rota-dump/database.sql", "CREATE TABLE t (n);\nCOMMIT;\n");
        commands.write("rota/restored/files/storage/letter", "saved");
        commands.write("files/storage/letter", "changed");
        commands.write("files/later/letter", "added");
        shell("mkdir -p config themes apps conf seahub-data rota/restored/dump/sqlite && chown -R nobody .");
    }

    private void shell(String line) throws IOException, InterruptedException {
        commands.run(List.of("sh", "-c", line)).orThrow(line);
    }

    /** As nobody, for whom {@code files/storage} is a mount point. */
    private Outcome execute(Phase phase, String action) throws IOException, InterruptedException {
        Map<String, String> values = Map.of(
                "root",
                directory.toString(),
                "top",
                directory.toString(),
                "reloads",
                directory + "/rota",
                "data",
                directory + "/files",
                "libraries",
                directory + "/files",
                "database",
                "sqlite",
                "database_name",
                directory + "/cloud.db",
                "databases",
                "");
        String asNobody =
                "mount --bind files/storage files/storage && exec setpriv --reuid=nobody --regid=65534 --clear-groups \"$@\"";
        List<String> command = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", asNobody, "sh"));
        command.addAll(commands.command(recipe, phase, phase == Phase.RESTORE, action, values));
        return commands.run(command);
    }

    private Outcome check() throws IOException, InterruptedException {
        return execute(Phase.CHECK, checkTitle);
    }

    private void assertRefused(String why) throws IOException, InterruptedException {
        Outcome restore = execute(Phase.RESTORE, title);
        assertThat(directory.resolve("files/storage/letter")).hasContent("changed");
        for (Outcome outcome : List.of(restore, check())) {
            assertThat(outcome.exit()).isOne();
            assertThat(outcome.output()).contains(why);
        }
    }

    @Test
    void filesMayHaveDisksOfTheirOwn() throws IOException, InterruptedException {
        commands.write("rota/restored/files/anna/lost+found/keys", "hers");
        shell("""
                chown -R nobody rota
                for files in files rota/restored/files; do
                  mkdir -m 700 $files/lost+found $files/storage/lost+found && touch $files/lost+found/12
                done
                """);
        execute(Phase.RESTORE, title).orThrow(title);
        assertThat(directory.resolve("files/storage/letter")).hasContent("saved");
        assertThat(directory.resolve("files/anna/lost+found/keys")).hasContent("hers");
        assertThat(directory.resolve("files/later")).doesNotExist();
        assertThat(directory.resolve("files/storage/lost+found")).isDirectory();
        check().orThrow("the check");
    }

    @Test
    void nothingIsDeletedUnlessAllCanBe() throws IOException, InterruptedException {
        shell("chown root files/later");
        assertRefused("files/later");
    }

    @Test
    void nothingIsDeletedUnlessAllOfTheBackupCanBeRead() throws IOException, InterruptedException {
        shell("install -m 600 /dev/null rota/restored/files/key");
        assertThat(execute(Phase.RESTORE, title).output()).contains("restored/files/key");
        assertThat(directory.resolve("files/storage/letter")).hasContent("changed");
        shell("install -m 600 /dev/null files/key");
        assertRefused("files/key");
    }

    /** That is where there is room for it. */
    @Test
    void aBackupThatIsUnpackedAmongTheFilesIsNotDeletedWithThem() throws IOException, InterruptedException {
        shell("mv rota files/ && ln -s files/rota rota");
        assertRefused("is inside " + directory + "/files");
    }
}
