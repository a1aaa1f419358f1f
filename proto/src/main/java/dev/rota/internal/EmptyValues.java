package dev.rota.internal;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Refuses empty and blank values. An unset shell variable gives one, and a command would take it for an omitted option. An option accepts
 * the empty string if its help says what {@code ""} means.
 */
public final class EmptyValues {
    private EmptyValues() {}

    /**
     * Makes an empty value a usage error in every command of the program, and returns the program.
     *
     * @param mayAssignEmpty the {@code NAME=VALUE} options whose {@code VALUE} may be empty
     */
    public static CommandLine refuse(CommandLine program, String... mayAssignEmpty) {
        IExecutionStrategy strategy = program.getExecutionStrategy();
        return program.setExecutionStrategy(parsed -> {
            List<ParameterException> errors = errors(parsed, mayAssignEmpty);
            if (!errors.isEmpty()) {
                throw errors.get(0);
            }
            return strategy.execute(parsed);
        });
    }

    /** One error for each option or positional parameter that was given an empty value. Defaults are not checked. */
    public static List<ParameterException> errors(ParseResult parsed, String... mayAssignEmpty) {
        List<ParameterException> errors = new ArrayList<>();
        for (CommandLine command : parsed.asCommandLineList()) {
            for (ArgSpec argument : command.getCommandSpec().args()) {
                String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
                for (String value : typed(argument, parsed.originalArgs())) {
                    String problem =
                            problem(argument, value, List.of(mayAssignEmpty).contains(name));
                    if (!problem.isEmpty()) {
                        errors.add(new ParameterException(command, name + " " + problem, argument, value));
                        break;
                    }
                }
            }
        }
        return errors;
    }

    /** The values before picocli drops the trailing empty items of a list, or reads {@code --dry-run=} as false. */
    private static List<String> typed(ArgSpec argument, List<String> words) {
        List<String> values = new ArrayList<>(argument.originalStringValues());
        if (!values.isEmpty() && argument.typeInfo().isBoolean()) {
            CommandSpec command = argument.command();
            for (String word : words) {
                int equals = word.indexOf('=');
                String name = word.substring(0, Math.max(equals, 0));
                if (argument.equals(command.optionsMap().get(name))
                        || argument.equals(command.negatedOptionsMap().get(name))) {
                    values.add(word.substring(equals + 1));
                }
            }
        }
        return values;
    }

    private static String problem(ArgSpec argument, String value, boolean mayAssignEmpty) {
        if (value.isEmpty() && String.join(" ", argument.description()).contains("\"\"")) {
            return "";
        }
        if (value.isBlank()) {
            return "must not be empty";
        }
        String[] items =
                argument.splitRegex().isEmpty() ? new String[] {value} : value.split(argument.splitRegex(), -1);
        for (String item : items) {
            if (item.isBlank()) {
                return "has an empty item in '" + value + "'";
            }
            int equals = argument.typeInfo().isMap() ? item.indexOf('=') : -1;
            if (equals >= 0 && item.substring(0, equals).isBlank()) {
                return "has an empty name before '='";
            }
            if (equals >= 0 && !mayAssignEmpty && item.substring(equals + 1).isBlank()) {
                return "has an empty value in '" + item + "'";
            }
        }
        return "";
    }
}
