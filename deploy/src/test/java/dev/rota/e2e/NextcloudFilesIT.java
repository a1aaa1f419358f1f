package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which files and local edits survive when Nextcloud's recipe replaces a release. */
@Tag("web")
class NextcloudFilesIT {
    private static final String MERGE = "merge local edits of .htaccess and .user.ini";
    private static final String INSTALL = "install the new release";
    private static final String RESTORE = "restore .htaccess and .user.ini";
    private static final String GENERATED =
            "#### DO NOT CHANGE ANYTHING ABOVE THIS LINE ####\nErrorDocument 404 /index.php/error/404\n";

    @TempDir
    private Path directory;

    private RecipeCommands commands;

    @BeforeEach
    void php() throws IOException, InterruptedException {
        commands = new RecipeCommands(directory);
        commands.program("php", commands.tools().php());
    }

    private static String lines(String words) {
        return words.replace(' ', '\n') + "\n";
    }

    private String shell(String line) throws IOException, InterruptedException {
        return commands.run(List.of("sh", "-ec", line)).orThrow(line);
    }

    /** Two releases that differ in that file and in one app; 29 is installed. */
    private void releases(String file, String of29, String of30) throws IOException, InterruptedException {
        commands.write("29/nextcloud/" + file, lines(of29));
        commands.write("30/nextcloud/" + file, lines(of30));
        shell("file=" + file + "\n" + """
                for v in 29 30; do (
                  cd $v/nextcloud; mkdir -p core config apps/files apps/only$v; touch config/CAN_INSTALL top$v
                  printf '{"hashes":{"%s":"%.128s","top%s":""}}' $file "$(sha512sum $file)" $v >core/signature.json
                  printf '{"shippedApps":["files","fetched","only%s",".."]}' $v >core/shipped.json
                ); done
                cp -a 29/nextcloud cloud; mkdir cloud/apps/mine cloud/apps/fetched; chmod 750 cloud/config
                """);
    }

    private List<String> command(Phase phase, boolean back, String title) throws IOException {
        return commands.command(
                "nextcloud",
                phase,
                back,
                title,
                Map.of(
                        "root",
                        directory + "/cloud",
                        "releases",
                        directory.toString(),
                        "reloads",
                        directory.toString(),
                        "release.version",
                        back ? "29" : "30",
                        "hop.id",
                        back ? "back" : "up"));
    }

    private String run(Phase phase, boolean back, String title) throws IOException, InterruptedException {
        return commands.run(command(phase, back, title)).orThrow(title);
    }

    @ParameterizedTest
    @CsvSource({
        // file, old release, local, new release, result, conflict
        ".htaccess, a b c, a b c, a B c, a B c, false",
        ".htaccess, a b c d e, mine a b c d, a B c new d e, mine a B c new d, false",
        ".htaccess, a b c, a mine c, a B c, a mine c, true",
        ".user.ini, a=1 b=1, a=1 b=1 mine=1, a=2 b=1, a=2 b=1 mine=1, false",
        ".user.ini, a=1 b=1, ;a=1 b=9, a=1 b=2 c=1, c=1 ;a=1 b=9, true"
    })
    void localEditsAreMergedOrReported(
            String file, String old, String local, String next, String result, boolean conflict)
            throws IOException, InterruptedException {
        releases(file, old, next);
        Path installed = commands.write("cloud/" + file, lines(local));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(run(Phase.INSTALL, false, MERGE).contains("cannot merge"))
                    .isEqualTo(conflict);
            run(Phase.INSTALL, false, INSTALL);
            assertThat(installed).hasContent(lines(result));
        }
    }

    @Test
    void linesBelowTheMarkerSurviveRegeneration() throws IOException, InterruptedException {
        releases(".htaccess", "old", "new");
        commands.write("cloud/.htaccess", "old\n" + GENERATED + "Require ip 10\n");
        run(Phase.INSTALL, false, MERGE);
        Path file = commands.write("cloud/.htaccess", "new\n" + GENERATED);
        for (int attempt = 0; attempt < 2; attempt++) {
            run(Phase.RESTORE, false, "keep local lines at the end of .htaccess");
            assertThat(file).hasContent("new\n" + GENERATED + "Require ip 10\n");
        }
    }

    @Test
    void aRollbackRestoresTheBackupAndSavesLaterEdits() throws IOException, InterruptedException {
        releases(".user.ini", "a=1", "a=1");
        Path file = commands.write("cloud/.user.ini", "a=2\n");
        run(Phase.BACKUP, false, "save .htaccess and .user.ini");
        Files.writeString(file, "a=3\n");
        run(Phase.INSTALL, true, MERGE);
        run(Phase.RESTORE, true, RESTORE);
        assertThat(file).as("a backup of Rota's first release lacks the file").hasContent("a=3");

        shell("mkdir restored; mv rota-dump restored");
        Object inode = Files.getAttribute(file, "unix:ino");
        String report = run(Phase.RESTORE, true, RESTORE).strip();
        assertThat(Files.getAttribute(file, "unix:ino"))
                .as("the inode has the ACL")
                .isEqualTo(inode);
        assertThat(file).hasContent("a=2");
        assertThat(Path.of(report.replaceFirst(".*The changed version is ", "")))
                .hasContent("a=3");
    }

    @ParameterizedTest
    @CsvSource({"false, install the new release, 30", "true, install the previous release, 29"})
    void nothingStaleStaysEvenAfterAnInterruption(boolean back, String title, int version)
            throws IOException, InterruptedException {
        releases(".user.ini", "a=1", "a=1");
        commands.program("cp", List.of("sh", "-c", "[ \"$2\" != ./core ] && exec /bin/cp \"$@\"", "cp"));
        assertThat(commands.run(command(Phase.INSTALL, false, INSTALL)).exit()).isOne();
        shell("rm bin/cp");
        run(Phase.INSTALL, back, title);
        assertThat(shell("ls cloud").lines()).containsExactly("apps", "config", "core", "top" + version);
        assertThat(shell("ls cloud/apps").lines()).containsExactly("fetched", "files", "mine", "only" + version);
        assertThat(directory.resolve("cloud/config/CAN_INSTALL")).doesNotExist();
        assertThat(shell("stat -c %a cloud/config")).startsWith("750");
    }

    @Test
    void aDamagedListIsNotAnEmptyOne() throws IOException, InterruptedException {
        releases(".user.ini", "a=1", "a=1");
        commands.write("cloud/core/shipped.json", "{");
        assertThat(commands.run(command(Phase.CHECK, false, "the file list of the installed release is readable"))
                        .exit())
                .isOne();
        assertThat(commands.run(command(Phase.INSTALL, false, INSTALL)).output())
                .contains("shipped.json is damaged");
        assertThat(directory.resolve("cloud/top29")).exists();
    }
}
