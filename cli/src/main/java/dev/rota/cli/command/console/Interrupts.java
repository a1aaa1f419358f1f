package dev.rota.cli.command.console;

import dev.rota.cli.exit.ExitCode;
import java.util.function.Supplier;

/** Delivers Ctrl-C to the running command so that it can reset the terminal and print a final message. */
public interface Interrupts {
    /** Does the work; an interruption meanwhile interrupts the thread that does it and waits a moment for the work to return. */
    ExitCode guard(Supplier<ExitCode> work);
}
