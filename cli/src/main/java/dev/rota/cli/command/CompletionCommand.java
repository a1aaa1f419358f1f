package dev.rota.cli.command;

import dev.rota.cli.command.base.Subcommand;
import dev.rota.cli.exit.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rota completion}: prints a bash or zsh completion script. */
@Command(
        name = "completion",
        header = "Print a shell completion script.",
        description = "Print a script that completes commands and options in bash or zsh.",
        footer = {"  source <(rota completion bash)", "  rota completion zsh > ~/.rota-completion.zsh"})
final class CompletionCommand extends Subcommand {
    @Spec
    @Nullable CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
    Shell shell = Shell.BASH;

    /** Shells the script works in; zsh reads it in its bash mode, which the script itself turns on. */
    enum Shell {
        BASH,
        ZSH
    }

    @Override
    public Integer call() {
        if (spec != null) {
            context().console().print(AutoComplete.bash("rota", spec.root().commandLine()));
        }
        return ExitCode.DONE.code();
    }
}
