package dev.rota.cli.command.option;

import dev.rota.cli.exit.CommandFailure;

/** Rejects an invalid option of a command, with a hint to that command's help. */
public record OptionValidator(String command) {
    /** Fails unless the condition holds. The option is named without dashes, like its key in a script. */
    public void require(boolean holds, String option, String otherwise) {
        if (!holds) {
            throw CommandFailure.invalidOption(option, otherwise, "see rota help " + command);
        }
    }
}
