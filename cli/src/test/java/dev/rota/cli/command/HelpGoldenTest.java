package dev.rota.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.Golden;
import dev.rota.cli.exit.ExitCode;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class HelpGoldenTest {
    private final Harness rota = new Harness();

    @AfterEach
    void close() {
        rota.close();
    }

    @Test
    void everyCommandExplainsItself() {
        for (CommandLine command : commands(root())) {
            String name = command.getCommandSpec().qualifiedName("-");
            Golden.check("help/" + name, command.getUsageMessage());
            assertThat(command.getCommandSpec().usageMessage().description())
                    .as(name)
                    .isNotEmpty();
            assertThat(command.getCommandSpec().usageMessage().footer())
                    .as("examples of %s are not folded", name)
                    .allMatch(example -> example.replace("%%", "%").length() <= 80);
            assertThat(command.getCommandSpec().usageMessage().footer())
                    .as("examples of %s", name)
                    .isNotEmpty();
        }
    }

    /** Each line has a command, a colon and its options; {@code =} marks one that takes a value. Never regenerate the file. */
    @Test
    void everyReleasedCommandAndOptionStillExists() throws IOException {
        List<String> released = new ArrayList<>();
        try (Stream<Path> releases = Files.list(Path.of("src/test/resources/released"))) {
            for (Path release : releases.toList()) {
                released.addAll(Files.readAllLines(release.resolve("commands.txt")));
            }
        }
        CommandLine root = root();

        assertThat(released).hasSizeGreaterThan(80).allSatisfy(line -> {
            String[] parts = line.split(": ", 2);
            CommandLine command = root;
            for (String word : Stream.of(parts[0].split(" ", -1)).skip(1).toList()) {
                assertThat(command.getSubcommands()).containsKey(word);
                command = Objects.requireNonNull(command.getSubcommands().get(word));
            }
            assertThat(CommandRecorder.options(command)).contains(parts[1].split(" ", -1));
        });
    }

    @Test
    void everyCommandIsInExactlyOneGroup() {
        assertThat(examples().map(example -> example.split(" ", 2)[0]))
                .containsExactlyInAnyOrderElementsOf(root().getSubcommands().keySet());
    }

    @Test
    void theExamplesOfTheTopLevelHelpParse() {
        examples().forEach(example -> {
            String[] words = example.replaceAll("'.*'", "text").split(" ", -1);
            assertThat(root().parseArgs(words).hasSubcommand()).as(example).isTrue();
        });
    }

    @Test
    void theTopLevelHelpFitsIn80Columns() {
        assertThat(rota.line("--help").lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void theCommandReferenceIsGeneratedFromTheHelp() {
        StringBuilder page = new StringBuilder("""
                # Commands

                Generated from `rota help`; do not edit. The options of `rota` itself apply to every command. [The command line](cli.md)
                describes connections, exit codes and JSON.
                """);
        for (CommandLine command : commands(root())) {
            for (OptionSpec option : List.copyOf(command.getCommandSpec().options())) {
                if (option.inherited()) {
                    command.getCommandSpec().remove(option);
                }
            }
            page.append("\n## %s\n\n```text\n%s\n```\n"
                    .formatted(
                            command.getCommandSpec().qualifiedName(),
                            command.getUsageMessage().strip()));
        }
        Golden.check(Path.of("../deploy/doc/reference/commands.md"), page.toString());
    }

    @Test
    void helpOfACommandIsTheSameBehindAndBefore() {
        assertThat(rota.line("help plan").out())
                .isEqualTo(rota.line("plan --help").out())
                .contains("rota plan show PLAN");
        assertThat(rota.line("help releases add").out())
                .isEqualTo(rota.line("releases add --help").out());
        assertThat(rota.line("help").out()).isEqualTo(rota.line("--help").out());
    }

    @Test
    void theHelpListsEveryExitCode() {
        String help = rota.line("--help").out();

        for (ExitCode exitCode : ExitCode.values()) {
            assertThat(help).containsPattern("(?m)^ +" + exitCode.code() + " +" + exitCode.meaning() + "$");
        }
    }

    @Test
    void theVersionIsShown() {
        assertThat(rota.line("--version").out()).isEqualTo("rota 1.2.3\n");
    }

    @Test
    void completionKnowsTheCommands() {
        for (String shell : List.of("bash", "zsh")) {
            assertThat(rota.line("completion " + shell).out())
                    .startsWith("#!")
                    .contains("_complete_rota")
                    .contains("releases", "windows", "finish");
        }
    }

    private static Stream<String> examples() {
        return TaskHelp.TASKS.stream().flatMap(task -> task.examples().stream());
    }

    private CommandLine root() {
        return Rota.commandLine(rota.session(new StringWriter(), new StringWriter()), "1.2.3");
    }

    private static List<CommandLine> commands(CommandLine command) {
        List<CommandLine> all = new ArrayList<>(List.of(command));
        command.getSubcommands().values().forEach(sub -> all.addAll(commands(sub)));
        return all;
    }
}
