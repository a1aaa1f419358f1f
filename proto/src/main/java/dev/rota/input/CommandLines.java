package dev.rota.input;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Executes a program's command line. It expands {@code @FILE} itself, because picocli would also expand an option's value, as in
 * {@code --reason @ops-team}, and would read a file of any size.
 */
public final class CommandLines {
    private static final int MAX_FILE_BYTES = 1 << 20;

    private final List<String> expanded = new ArrayList<>();
    private CommandLine command;
    private boolean valueExpected;
    private boolean optionsEnded;

    private CommandLines(CommandLine program) {
        this.command = program;
    }

    /** Returns the exit code. Path arguments are read by {@link UserPaths}. */
    public static int execute(CommandLine program, String... arguments) {
        String manuals = System.getProperty(Manuals.PROPERTY);
        if (manuals != null) {
            Manuals.write(program, Path.of(manuals));
            return CommandLine.ExitCode.OK;
        }
        CommandLines line = new CommandLines(program);
        try {
            for (String argument : arguments) {
                line.add(argument, new TreeSet<>());
            }
        } catch (IOException e) {
            program.getErr().println(program.getCommandName() + ": " + e.getMessage());
            program.getErr().flush();
            return CommandLine.ExitCode.USAGE;
        }
        return program.setExpandAtFiles(false)
                .registerConverter(Path.class, CommandLines::path)
                .execute(line.expanded.toArray(String[]::new));
    }

    private static Path path(String text) {
        try {
            return UserPaths.of(text);
        } catch (InvalidPathException e) {
            TypeConversionException invalid = new TypeConversionException(e.getMessage());
            invalid.initCause(e);
            throw invalid;
        }
    }

    private void add(String argument, Set<Path> visited) throws IOException {
        boolean literal = valueExpected || optionsEnded || !argument.startsWith("@");
        if (literal || argument.startsWith("@@")) {
            append(literal ? argument : argument.substring(1));
            return;
        }
        Optional<Path> file = readable(argument.substring(1));
        if (file.isEmpty()) {
            append(argument);
        } else if (visited.add(file.get().toAbsolutePath().normalize())) {
            for (String word : words(InputFiles.text(file.get(), MAX_FILE_BYTES))) {
                add(word, visited);
            }
        }
    }

    private void append(String argument) {
        expanded.add(argument);
        if (!valueExpected) {
            command = command.getSubcommands().getOrDefault(argument, command);
        }
        OptionSpec option = command.getCommandSpec().optionsMap().get(argument);
        valueExpected = option != null && option.arity().max() > 0;
        optionsEnded |= argument.equals("--");
    }

    private static Optional<Path> readable(String name) {
        try {
            return Optional.of(UserPaths.of(name)).filter(file -> Files.isReadable(file) && !Files.isDirectory(file));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Picocli's format: words separated by white space, with quotes and {@code #} comments. */
    private static List<String> words(String text) throws IOException {
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(text));
        tokens.resetSyntax();
        tokens.whitespaceChars(0, ' ');
        tokens.wordChars('!', 0xff);
        tokens.quoteChar('"');
        tokens.quoteChar('\'');
        tokens.commentChar('#');
        List<String> words = new ArrayList<>();
        while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
            words.add(tokens.sval);
        }
        return words;
    }
}
