package dev.rota.cli.command.base;

import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Base class for commands that use the console or the session. */
public abstract class Subcommand implements Callable<Integer> {
    private @Nullable CommandContext context;

    /** Gives the context to a command and all its subcommands. */
    public static CommandLine attach(CommandLine tree, CommandContext context) {
        if (tree.getCommand() instanceof Subcommand command) {
            command.context = context;
        }
        tree.getSubcommands().values().forEach(child -> attach(child, context));
        return tree;
    }

    public final CommandContext context() {
        return Objects.requireNonNull(context, "the command is not attached");
    }
}
