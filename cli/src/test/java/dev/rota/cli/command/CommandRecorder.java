package dev.rota.cli.command;

import dev.rota.cli.ManualPacer;
import dev.rota.cli.client.NettyClientFactory;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.command.console.Input;
import dev.rota.cli.command.console.Terminal;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Prints each command of a release, a colon and its options, for {@code deploy/release.sh}. */
public final class CommandRecorder {
    private CommandRecorder() {}

    public static void main(String[] args) {
        // Harness needs a library that the script does not have.
        PrintWriter out = new PrintWriter(new StringWriter());
        ManualPacer pacer = new ManualPacer();
        Session session = new Session(
                new Input(new BufferedReader(new StringReader("")), false),
                out,
                out,
                Terminal.NONE,
                Map.of(),
                Path.of(""),
                new NettyClientFactory(pacer, () -> {}),
                Clock.systemUTC(),
                pacer,
                () -> "",
                Supplier::get);
        print("rota", Rota.commandLine(session, ""));
    }

    private static void print(String name, CommandLine command) {
        System.out.println(name + ": " + String.join(" ", options(command)));
        command.getSubcommands().forEach((word, sub) -> print(name + " " + word, sub));
    }

    /** An option that takes a value ends with {@code =}. */
    static List<String> options(CommandLine command) {
        return command.getCommandSpec().optionsMap().entrySet().stream()
                .map(option -> option.getKey() + (option.getValue().arity().max() > 0 ? "=" : ""))
                .sorted()
                .toList();
    }
}
