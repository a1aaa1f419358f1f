package dev.rota.coordinator.app;

import dev.rota.contract.yaml.ConfigException;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.app.common.ProgramVersion;
import dev.rota.coordinator.app.notes.NotesCommand;
import dev.rota.coordinator.app.recovery.BackupCommand;
import dev.rota.coordinator.app.recovery.RecoverCommand;
import dev.rota.coordinator.app.recovery.RestoreCommand;
import dev.rota.coordinator.app.recovery.VerifyBackupCommand;
import dev.rota.input.CommandLines;
import dev.rota.internal.EmptyValues;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The coordinator's entry point. Exit codes: 0 success, 1 coordinator or host failure, 2 usage or configuration error.
 */
@Command(
        name = "rota-coordinator",
        description = "Set up and run a coordinator, which plans and runs rolling upgrades.",
        subcommands = {
            InitCommand.class,
            JoinCommand.class,
            IssueCommand.class,
            CheckCommand.class,
            ServeCommand.class,
            BackupCommand.class,
            VerifyBackupCommand.class,
            RestoreCommand.class,
            StartRestoredCommand.class,
            RecoverCommand.class,
            RaiseTermCommand.class,
            NotesCommand.class
        },
        mixinStandardHelpOptions = true,
        versionProvider = ProgramVersion.class)
public final class Main implements Runnable {
    @Spec
    private CommandSpec spec;

    @Option(names = "--verbose", scope = ScopeType.INHERIT, description = "Show stack traces and debug logs.")
    private boolean verbose;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    public Main() {}

    /** Runs the program and ends the process. */
    public static void main(String[] args) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        System.exit(run(args, out, err));
    }

    /** Runs the program with its output going to these writers; returns the exit code. */
    static int run(String[] args, PrintWriter out, PrintWriter err) {
        CommandLine program =
                new CommandLine(new Main()).setOut(out).setErr(err).setExecutionExceptionHandler(new Faults());
        return CommandLines.execute(EmptyValues.refuse(program), args);
    }

    boolean verbose() {
        return verbose;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "missing subcommand: init, join, issue, check, serve, backup, verify-backup, restore, recover, raise-term or notes");
    }

    /** Prints errors for users. Only {@code --verbose} shows the stack trace. */
    private static final class Faults implements IExecutionExceptionHandler {
        @Override
        public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
            PrintWriter err = command.getErr();
            err.println(e instanceof ConfigException ? e.getMessage() : "error: " + describe(e));
            Main root = command.getCommandSpec().root().commandLine().getCommand();
            if (root.verbose()) {
                e.printStackTrace(err);
            }
            boolean usage = e instanceof ConfigException || e instanceof IllegalArgumentException;
            return (usage ? ExitCode.USAGE : ExitCode.INTERNAL).code();
        }

        /** Most file exceptions have nothing but the file's name in their message. */
        private static String describe(Exception e) {
            String message = Optional.ofNullable(e.getMessage()).orElse(e.toString());
            if (!(e instanceof FileSystemException file) || file.getReason() != null) {
                return message;
            }
            if (e instanceof NoSuchFileException) {
                return "file not found: " + message
                        + "; 'rota-coordinator init' creates the authority, 'issue' creates other certificates";
            }
            return e instanceof AccessDeniedException
                    ? message + ": permission denied; run this command as the file's owner"
                    : e.getClass().getSimpleName().replace("Exception", "") + ": " + message;
        }
    }
}
