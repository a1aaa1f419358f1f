package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The room that ejabberd's restore requires, and the Mnesia files that it keeps. Shell commands stand in for its Erlang programs. */
class EjabberdRestoreTest {
    private static final Path SCRIPTS =
            Path.of("../proto/src/main/resources/dev/rota/recipes/ejabberd").toAbsolutePath();
    private static final String SETUP = "scripts=" + Shell.quote(SCRIPTS.toString()) + """

            mkdir spool kept; echo first >spool/t.DAT
            export ROTA_STATE=$PWD ROTA_SPOOL=$PWD/spool ROTA_REPLACED_DIR=$PWD/kept ROTA_COMMON=$scripts/common.sh ROTA_DATABASE=/dev/null
            . "$ROTA_COMMON"
            vm_pid() { false; }
            evaluate_offline() { echo "$1" >spool/t.DAT; [ "$1" = restored ]; }
            attempt() { replace_offline "$1" >/dev/null 2>&1 || echo failed; }
            """;

    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({
        "'attempt half; attempt restored', failed first restored",
        "'attempt half; echo started-manually >spool/t.DAT; attempt restored', failed first started-manually restored",
        "'mkdir kept/mnesia.partial; echo cut >kept/mnesia.partial/u.DAT; attempt restored', first restored"
    })
    void aRetryLosesNothing(String attempts, String output) throws IOException, InterruptedException {
        assertThat(Shell.run(dir, SETUP + attempts + "; cat kept/*/* spool/*")).isEqualToNormalizingWhitespace(output);
    }

    @Test
    void nothingIsReplacedIfTheCopyFails() throws IOException, InterruptedException {
        assertThat(Shell.run(
                        dir, SETUP + "(ulimit -c 0; ulimit -f 0; attempt restored) | cat; ls -A kept; cat spool/*"))
                .isEqualToNormalizingWhitespace("failed first");
    }

    @ParameterizedTest
    @CsvSource({"4500, 2 1, 1", "5500, 2 1, 0", "2500, 1 1, 0", "1500, 1 1, 1", "2500, 1 2 yes, 0"})
    void onlyAnUpgradeNeedsRoomForALaterRestore(int freeKb, String hop, String exit)
            throws IOException, InterruptedException {
        assertThat(Shell.run(dir, SETUP + """
                head -c 1024000 /dev/urandom >spool/t.DAT
                echo 'echo; echo disk 0 0 %d' >df; chmod +x df
                PATH=$PWD:$PATH sh "$scripts/backup.sh" check "$PWD/kept" yes %s 2>/dev/null && echo 0 || echo $?
                """.formatted(freeKb, hop))).isEqualToIgnoringWhitespace(exit);
    }
}
