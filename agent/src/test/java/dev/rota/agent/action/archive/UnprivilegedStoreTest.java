package dev.rota.agent.action.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.WorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stored trees of an agent whom file modes bind. Root runs it without the capabilities that override them. */
class UnprivilegedStoreTest {
    @TempDir
    Path dir;

    public static void main(String[] arguments) throws IOException, InterruptedException {
        StoreBench store = new StoreBench(Path.of(arguments[0]));
        try {
            store.precopy();
            store.backUpQuickly("h1");
            Shell.run(
                    store.root,
                    "chmod u+w files/locked; echo new | tee files/locked/a >files/locked/b; chmod 555 files/locked");
            store.rollBack("h1");
            System.out.print(Shell.run(store.root, "cat files/locked/*; stat -c %a files/locked"));
        } catch (ActionFailure e) {
            System.out.print(e.message());
        }
    }

    private String run(String preparation) throws IOException, InterruptedException {
        assumeThat(RunAs.agentIsRoot()).isTrue();
        Shell.run(
                dir,
                "mkdir -p files/locked; head -c 2M /dev/zero >files/large; echo old >files/locked/a; chmod 555 files/locked; "
                        + preparation);
        String command = WorkerProcess.command(UnprivilegedStoreTest.class).stream()
                .map(Shell::quote)
                .collect(Collectors.joining(" "));
        return Shell.run(dir, "setpriv --bounding-set -dac_override,-dac_read_search " + command + " " + dir);
    }

    @Test
    void lockedReplacedDataAndReadOnlyDirectoriesDoNotMatter() throws IOException, InterruptedException {
        Path replaced = Files.createDirectories(dir.resolve("data/backups/earlier/.rota-replaced-earlier-n1"));
        assertThat(run("mkdir -m 0 store; ln -s $PWD/store " + replaced + "/link"))
                .isEqualTo("old\n555\n");
    }

    @Test
    void anUnreadableFileIsNamedBeforeTheStop() throws IOException, InterruptedException {
        assertThat(run("echo secret >files/private; chmod 0 files/private"))
                .contains("/files/private: the agent's user has no access");
    }
}
