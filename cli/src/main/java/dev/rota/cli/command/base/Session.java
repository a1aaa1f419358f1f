package dev.rota.cli.command.base;

import dev.rota.cli.client.ClientFactory;
import dev.rota.cli.client.Pacer;
import dev.rota.cli.command.console.Input;
import dev.rota.cli.command.console.Interrupts;
import dev.rota.cli.command.console.Terminal;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The streams, environment, clock and client factory of one CLI invocation.
 *
 * @param input standard input
 * @param out standard output
 * @param err standard error
 * @param terminal the size and kind of standard output
 * @param environment environment variables
 * @param home the user's home directory
 * @param clients creates the client
 * @param clock the wall clock, in the user's time zone
 * @param pacer the monotonic clock and sleep function
 * @param requestIds a fresh id for every request that changes something
 * @param interrupts delivers Ctrl-C
 */
public record Session(
        Input input,
        PrintWriter out,
        PrintWriter err,
        Terminal terminal,
        Map<String, String> environment,
        Path home,
        ClientFactory clients,
        Clock clock,
        Pacer pacer,
        Supplier<String> requestIds,
        Interrupts interrupts) {}
