package dev.rota.coordinator.app.notes;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator notes}: analyses release notes without a running coordinator. */
@Command(
        name = "notes",
        mixinStandardHelpOptions = true,
        description = "Read release notes, without a running coordinator.",
        subcommands = {NotesReadCommand.class, NotesEvaluateCommand.class, NotesSqlCommand.class})
public final class NotesCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    NotesCommand() {}

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: read, evaluate or sql");
    }

    enum Output {
        text,
        json
    }
}
