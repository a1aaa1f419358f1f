package dev.rota.cli.command;

import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.Json;
import dev.rota.cli.view.TimeFormat;
import dev.rota.option.InvalidOption;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints an error and its hints to standard error, and as JSON to standard output if that is the format. */
final class FailureReporter implements IExecutionExceptionHandler, IParameterExceptionHandler {
    private static final Pattern JSON_OPTION = Pattern.compile("(?m)^(-o[\\n=]?|--output[\\n=])(?i:json)$");

    private final CommandContext context;

    FailureReporter(CommandContext context) {
        this.context = context;
    }

    @Override
    public int handleExecutionException(Exception thrown, CommandLine commandLine, ParseResult parseResult) {
        CommandFailure failure = thrown instanceof CommandFailure known ? known : classify(thrown, commandLine);
        report(
                failure,
                TimeFormat.readable(failure.sentence(), context.console().page()),
                context.json());
        if (context.verbose()) {
            thrown.printStackTrace(context.session().err());
            context.session().err().flush();
        }
        return failure.exitCode().code();
    }

    @Override
    public int handleParseException(ParameterException thrown, String[] arguments) {
        CommandLine commandLine = thrown.getCommandLine();
        String sentence = String.valueOf(thrown.getMessage());
        if (thrown instanceof UnmatchedArgumentException unmatched) {
            sentence = unmatched(unmatched, commandLine);
        }
        CommandFailure failure = CommandFailure.of(
                ExitCode.USAGE, sentence.replaceAll("\\s*\\R\\s*", " ").replaceFirst("^Error: ", ""));
        if (thrown instanceof MissingParameterException) {
            failure = swallowed(arguments).map(failure::hint).orElse(failure);
        }
        failure = failure.hint("see " + commandLine.getCommandSpec().qualifiedName(" ") + " --help");
        // Parsing may have stopped before --output.
        report(
                failure,
                failure.sentence(),
                JSON_OPTION.matcher(String.join("\n", arguments)).find());
        return ExitCode.USAGE.code();
    }

    private void report(CommandFailure failure, String shown, boolean json) {
        Console console = context.console();
        String code = failure.rotaCode();
        console.note("rota: " + shown + (code.isEmpty() ? "" : " [" + code + "]"));
        failure.hints().forEach(hint -> console.note("hint: " + hint));
        if (json && !console.hasDocument()) {
            ExitCode exit = failure.exitCode();
            console.print(
                    Json.error(code.isEmpty() ? exit.name() : code, exit.code(), failure.sentence(), failure.hints()));
        }
    }

    /** A hint for {@code --in-window}, whose optional value consumes the next argument. */
    private static Optional<String> swallowed(String... arguments) {
        int option = List.of(arguments).indexOf("--in-window");
        return option < 0 || option + 1 >= arguments.length || arguments[option + 1].startsWith("-")
                ? Optional.empty()
                : Optional.of("'" + arguments[option + 1]
                        + "' was read as the window name; if it is not one, put it before --in-window");
    }

    private static String unmatched(UnmatchedArgumentException thrown, CommandLine commandLine) {
        String argument = thrown.getUnmatched().get(0);
        boolean option = argument.startsWith("-");
        boolean command =
                !option && commandLine.getCommandSpec().positionalParameters().isEmpty();
        String kind = option ? "unknown option" : command ? "unknown command" : "unexpected argument";
        List<String> suggestions = command || option ? thrown.getSuggestions() : List.of();
        return kind + " '" + argument + "'"
                + (suggestions.isEmpty() ? "" : "; did you mean " + String.join(" or ", suggestions) + "?");
    }

    private static CommandFailure classify(Exception thrown, CommandLine commandLine) {
        if (thrown instanceof InvalidOption) {
            String command = commandLine.getCommandSpec().qualifiedName(" ");
            return CommandFailure.of(
                    ExitCode.USAGE, String.valueOf(thrown.getMessage()), "see " + command.replaceFirst(" ", " help "));
        }
        if (thrown instanceof InvalidPathException) {
            return CommandFailure.of(ExitCode.USAGE, String.valueOf(thrown.getMessage()));
        }
        String what = thrown.getMessage() == null ? thrown.getClass().getSimpleName() : thrown.getMessage();
        return CommandFailure.of(
                ExitCode.INTERNAL, "internal error: " + what, "run it again with --verbose for the stack trace");
    }
}
