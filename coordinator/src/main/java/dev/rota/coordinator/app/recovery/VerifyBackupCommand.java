package dev.rota.coordinator.app.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator verify-backup}: checks a stored backup. */
@Command(
        name = "verify-backup",
        mixinStandardHelpOptions = true,
        description = "Check that a backup is intact and that this version can read it, and show its contents.")
public final class VerifyBackupCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "A file written by 'rota-coordinator backup'.")
    private Path file;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    VerifyBackupCommand() {}

    @Override
    public Integer call() throws IOException {
        return BackupReport.print(Backup.verify(file), file, spec.commandLine()).code();
    }
}
