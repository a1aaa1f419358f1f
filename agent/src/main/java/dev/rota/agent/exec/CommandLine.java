package dev.rota.agent.exec;

import dev.rota.contract.text.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A command to run without a shell.
 *
 * @param argv program and arguments, passed on exactly as they are
 * @param environment variables on top of {@link Environment}
 * @param directory working directory; default {@code /}
 * @param stdin standard input; empty: nothing to read
 * @param user system user to run as, when the agent is root
 */
public record CommandLine(
        List<String> argv,
        Map<String, String> environment,
        Optional<String> directory,
        Optional<String> stdin,
        RunAs user) {

    /** Rejects an empty command. */
    public CommandLine {
        argv = List.copyOf(argv);
        environment = Map.copyOf(new TreeMap<>(environment));
        if (argv.isEmpty()) {
            throw new IllegalArgumentException("a command needs a program");
        }
    }

    /** A command without variables, directory or input. */
    public static CommandLine of(List<String> argv, RunAs user) {
        return new CommandLine(argv, Map.of(), Optional.empty(), Optional.empty(), user);
    }

    /** The same command with one more variable. */
    public CommandLine with(String variable, String value) {
        Map<String, String> more = new TreeMap<>(environment);
        more.put(variable, value);
        return new CommandLine(argv, more, directory, stdin, user);
    }

    /** The command for messages, at most 200 characters. A multi-line argument is cut to its first line. */
    public String text() {
        String text = argv.stream().map(CommandLine::firstLine).collect(Collectors.joining(" "));
        return Text.shorten(text, 200);
    }

    private static String firstLine(String word) {
        List<String> lines = word.strip().lines().limit(2).toList();
        return lines.size() < 2 ? word : lines.get(0) + " ...";
    }

    /** The working directory, {@code /} by default. */
    String workingDirectory() {
        return directory.orElse("/");
    }
}
