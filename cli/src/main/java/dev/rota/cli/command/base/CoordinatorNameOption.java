package dev.rota.cli.command.base;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** A command for which {@code --coordinator} also takes a name. A value with a port is still the address to connect to. */
public interface CoordinatorNameOption {
    void coordinatorName(String name);

    /** Hands a name to the command that is being parsed. */
    final class Preprocessor implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> arguments, CommandSpec spec, ArgSpec option, Map<String, Object> info) {
            if (spec.userObject() instanceof CoordinatorNameOption command
                    && !arguments.isEmpty()
                    && arguments.peek().matches("[^-:][^:]*")) {
                command.coordinatorName(arguments.pop());
                return true;
            }
            return false;
        }
    }
}
