package dev.rota.cli.command;

import dev.rota.cli.command.base.Subcommand;
import dev.rota.cli.exit.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code rota help}: shows the usage of a command. */
@Command(
        name = "help",
        header = "Show the help for a command.",
        description = "Show the help for a command. Same as COMMAND --help.",
        footer = {"  rota help plan", "  rota help releases add"})
final class HelpCommand extends Subcommand {
    @Spec
    @Nullable CommandSpec spec;

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "The command, optionally with a subcommand.")
    List<String> path = new ArrayList<>();

    @Override
    public Integer call() {
        if (spec != null) {
            CommandLine command = spec.root().commandLine();
            for (String name : path) {
                CommandLine next = command.getSubcommands().get(name);
                if (next == null) {
                    throw new UnmatchedArgumentException(command, List.of(name));
                }
                command = next;
            }
            context().console().print(command.getUsageMessage());
        }
        return ExitCode.DONE.code();
    }
}
