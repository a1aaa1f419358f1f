package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.ConfigOption;
import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.journal.storage.JournalTerm;
import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator raise-term}: lets a restored coordinator lead agents that have seen a later term than its backup. */
@Command(
        name = "raise-term",
        mixinStandardHelpOptions = true,
        description =
                "Raise the term of a stopped coordinator that was restored from a backup, so that its agents accept it.")
final class RaiseTermCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption option;

    @Parameters(
            paramLabel = "TERM",
            description = "The highest term an agent has seen; the coordinator's log names it.")
    private long term;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    RaiseTermCommand() {}

    @Override
    public Integer call() throws IOException, JournalException {
        long before = JournalTerm.raise(DataLayout.journal(option.load().data()), term);
        spec.commandLine()
                .getOut()
                .println(
                        before < term
                                ? "raised the term from " + before + " to " + term + "; start the coordinator"
                                : "the term is already " + before + "; nothing was changed");
        return ExitCode.OK.code();
    }
}
