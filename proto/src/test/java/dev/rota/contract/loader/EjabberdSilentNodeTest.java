package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ejabberd recipe's scripts when every query to the node fails. */
class EjabberdSilentNodeTest {
    private final Path directory;
    private final RecipeRun ejabberd;

    EjabberdSilentNodeTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        ejabberd = new RecipeRun("ejabberd", directory);
        ejabberd.text("common", """
                ROTA_STATE=$PWD ROTA_UNIT= ROTA_DATABASE_ERL= ROTA_DATABASE_LIB=scripts/database-lib ROTA_MESSAGES=scripts/messages
                fail() { echo "error: $*" >&2; exit 1; }
                evaluate() (fail "no answer")
                status() { evaluate; }
                vm_pid() { [ -e "$ROTA_STATE/running" ]; }
                """);
    }

    private String run(String command) throws IOException {
        Process process = new ProcessBuilder(
                        "sh", "-c", "ROTA_COMMON=./common sh scripts/" + command + "; echo exit $?")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Test
    void savedSqlSettingsApplyOnlyToAStoppedNode() throws IOException {
        ejabberd.text("sql-connections", "");
        assertThat(run("database dump . yes")).isEqualTo("exit 0");

        ejabberd.text("running", "");
        for (String command : new String[] {"check", "dump . yes", "apply . key", "restore ."}) {
            assertThat(run("database " + command))
                    .contains("does not report its SQL settings")
                    .endsWith("exit 1");
        }
    }

    @Test
    void aStartThatTakesLongSaysWhatItWaitsFor() throws IOException {
        // Each query takes ten seconds, and the tenth is answered. The script reads the uptime with cut.
        ejabberd.text("common", """
                ROTA_UNIT= ROTA_CLUSTER_ERL=
                : >queries
                cut() { echo $((10 * $(wc -l <queries))); }
                status() { echo >>queries; [ "$(cut)" -ge 100 ] || { echo "error: no tables" >&2; return 1; }; }
                vm_pid() { [ -e running ]; }
                evaluate_offline() { echo member; }
                in_compose() { true; }
                compose() { case $1 in start) : >running ;; logs) echo "end of the log" ;; esac; }
                """);
        assertThat(run("node start").lines())
                .containsExactly("waiting for ejabberd: no tables", "end of the log", "exit 0");
    }

    @Test
    void aDrainReportsWhatItSkipsAndLetsARollbackContinue() throws IOException {
        assertThat(run("node close")).contains("warning: cannot", "no answer").endsWith("exit 0");
    }
}
