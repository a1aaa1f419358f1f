package dev.rota.cli.command.base;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.contract.protocol.RefusalCode;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** {@code --if-needed}: a command succeeds without a change if the requested state holds. */
public final class IfNeeded {
    @Option(
            names = "--if-needed",
            description =
                    "Exit with code 0 if the requested state already holds. JSON output gets the field 'changed'.")
    boolean given;

    /** Whether the option was given. If so, JSON output reports from now on whether something changed. */
    public boolean begin(CommandContext context) {
        if (given) {
            context.console().reportChange();
        }
        return given;
    }

    /** Makes the change, unless the option was given and {@code existing} finds what was requested. */
    public ExitCode unlessFound(
            CommandContext context,
            Supplier<Optional<? extends Message>> existing,
            String state,
            Supplier<ExitCode> change) {
        Optional<? extends Message> found = begin(context) ? existing.get() : Optional.empty();
        if (found.isPresent()) {
            return holds(context, found.get(), state);
        }
        context.console().changed(true);
        return change.get();
    }

    /** Makes a removal. With the option, the refusal {@code absent} is a success. */
    public ExitCode unlessAbsent(CommandContext context, RefusalCode absent, Supplier<ExitCode> removal) {
        begin(context);
        context.console().changed(true);
        try {
            return removal.get();
        } catch (CommandFailure refusal) {
            require(absent, refusal);
            context.console().changed(false);
            return holds(context, Empty.getDefaultInstance(), refusal.sentence());
        }
    }

    /** Rethrows a refusal unless the option was given and the refusal has this code. */
    public void require(RefusalCode code, CommandFailure refusal) {
        if (!given || !code.matches(refusal.rotaCode())) {
            throw refusal;
        }
    }

    /** Reports that the state holds. The JSON is one line, because some commands otherwise print lines. */
    public static ExitCode holds(CommandContext context, Message subject, String state) {
        if (context.json()) {
            context.console().line(subject);
        } else {
            context.console().print("Nothing to do: " + TextWidth.printable(state) + "\n");
        }
        return ExitCode.DONE;
    }
}
