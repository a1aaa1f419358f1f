package dev.rota.cli.command.console;

import dev.rota.cli.exit.ExitCode;
import java.util.function.Supplier;

/** Delivers Ctrl-C to the running command so that it can reset the terminal and print a final message. */
public interface Interrupts {
    /** Runs the work. Ctrl-C interrupts its thread and waits briefly for it to return. */
    ExitCode guard(Supplier<ExitCode> work);
}
