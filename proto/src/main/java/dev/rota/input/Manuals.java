package dev.rota.input;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.AutoComplete;
import picocli.CommandLine;

/** Writes a program's man page and completion scripts for the packages, laid out like {@code /usr/share}. */
final class Manuals {
    /** If this system property names a directory, a program writes its manuals there instead of running a command. */
    static final String PROPERTY = "rota.manuals";

    private Manuals() {}

    static void write(CommandLine program, Path share) {
        String name = program.getCommandName();
        String completion = AutoComplete.bash(name, program);
        write(share.resolve("man/man1"), name + ".1", ManualPage.of(program));
        write(share.resolve("bash-completion/completions"), name, completion);
        write(share.resolve("zsh/site-functions"), "_" + name, zshFunction(name, completion));
    }

    /** Wraps the script for autoloading, which expands no aliases and must also answer the completion that triggered it. */
    private static String zshFunction(String name, String script) {
        return "#compdef %s\n%s\n_bash_complete -o default -F _complete_%s\n"
                .formatted(name, script.replace("  alias compopt=complete\n", ""), name);
    }

    private static void write(Path directory, String name, String text) {
        try {
            Files.writeString(Files.createDirectories(directory).resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
