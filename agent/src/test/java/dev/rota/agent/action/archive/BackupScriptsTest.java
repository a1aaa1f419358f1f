package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that handle files before an archive is made and after it is restored. */
class BackupScriptsTest {
    private static final String SETUP = "recipes="
            + Shell.quote(Path.of("../proto/src/main/resources/dev/rota/recipes")
                    .toAbsolutePath()
                    .toString()) + """

            export LC_ALL=C.UTF-8
            mkdir -p saved/data
            (cd saved/data; touch -- M\374ller M\366ller M\303\274ller 'a\nb' 'a\\tb' -x)
            """;
    private static final String RESTORE = """
            mkdir data; touch data/stale\374
            hop=1 sh -c '. "$0/replace.sh"; . "$0/restore.sh"; restore_directories "$PWD/data"' "$recipes/lib" || echo failed
            """;
    private static final String COLLECT = """
            cat >common <<'END'
            fail() { echo "$*" >&2; exit 1; }
            as_user() { "$@"; }
            on_host() { echo "$1"; }
            in_compose() { false; }
            ctl() { echo tables | tee "$3" >"$3.read"; }
            evaluate() { :; }
            status() { :; }
            store() { cat >"$1"; }
            END
            ROTA_COMMON=$PWD/common ROTA_STATE=$PWD ROTA_SPOOL=$PWD ROTA_CONFIG=$PWD/saved/data ROTA_UNIT= ROTA_BACKUP_ERL= ROTA_DATABASE=/dev/null \\
              sh "$recipes/ejabberd/backup.sh" collect "$PWD/content" yes || echo failed
            """;

    @TempDir
    Path dir;

    @Test
    void restoringADirectoryKeepsNames() throws IOException, InterruptedException {
        Shell.run(dir, SETUP + "export restored=$PWD/saved\n" + RESTORE + "rm data/.rota-restore");
        assertThat(Shell.describe(dir.resolve("data"))).isEqualTo(Shell.describe(dir.resolve("saved/data")));
    }

    @Test
    void aMissingUnpackedBackupIsNotAnEmptyOne() throws IOException, InterruptedException {
        assertThat(Shell.run(dir, SETUP + "export restored=$PWD/none\n" + RESTORE))
                .contains("cannot read the unpacked backup", "failed");
    }

    @Test
    void ejabberdsFilesKeepTheirNamesAndLinkLoopsAreSkipped() throws IOException, InterruptedException {
        assertThat(Shell.run(dir, SETUP + "ln -s . saved/data/loop\n" + COLLECT + "rm saved/data/loop"))
                .isEmpty();
        assertThat(Shell.describe(dir.resolve("content/conf"))).isEqualTo(Shell.describe(dir.resolve("saved/data")));
    }

    @Test
    void anIncompleteListOfEjabberdsFilesFailsTheBackup() throws IOException, InterruptedException {
        String brokenFind =
                "mkdir bin; echo 'echo Permission denied >&2; exit 1' >bin/find; chmod +x bin/find; PATH=$PWD/bin:$PATH\n";
        assertThat(Shell.run(dir, SETUP + brokenFind + COLLECT))
                .contains("Permission denied", "cannot list all files", "failed");
    }
}
