package dev.rota.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Every {@code rota} command in the manual names a command and options that exist. */
class ManualCommandsTest {
    /** A command in backticks, or at the start of a line, up to a comment or a shell operator. */
    private static final Pattern COMMAND = Pattern.compile("(?m)(?:`|^ *(?:\\$ )?)rota ([a-z][^`\n#|;&>]*)");

    @Test
    void everyCommandAndOptionExists() throws IOException {
        List<String> unknown = new ArrayList<>();
        int checked = 0;
        try (Harness rota = new Harness()) {
            CommandLine root = Rota.commandLine(rota.session(new StringWriter(), new StringWriter()), "1.2.3");
            for (Path page : pages()) {
                for (String line : COMMAND.matcher(Files.readString(page))
                        .results()
                        .map(found -> found.group(1))
                        .toList()) {
                    unknownWords(root, line).forEach(word -> unknown.add(page + ": " + word + " in rota " + line));
                    checked++;
                }
            }
        }
        assertThat(checked).isGreaterThan(500);
        assertThat(unknown).isEmpty();
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../deploy/doc"))) {
            return Stream.concat(Stream.of(Path.of("../README.md")), files)
                    .filter(file -> file.toString().endsWith(".md"))
                    // That page is generated from the commands.
                    .filter(file -> !file.endsWith("reference/commands.md"))
                    .toList();
        }
    }

    private static List<String> unknownWords(CommandLine root, String line) {
        List<String> unknown = new ArrayList<>();
        CommandLine command = root;
        for (String word :
                line.replaceAll("'[^']*'|\\$\\([^)]*\\)", "text").strip().split(" +", -1)) {
            CommandLine subcommand = command.getSubcommands().get(word);
            boolean needsSubcommand = !command.getSubcommands().isEmpty()
                    && command.getCommandSpec().positionalParameters().isEmpty();
            if (subcommand != null) {
                command = subcommand;
            } else if (word.startsWith("--")) {
                String name = word.split("=", 2)[0];
                if (command.getCommandSpec().findOption(name) == null
                        && !command.getCommandSpec().negatedOptionsMap().containsKey(name)) {
                    unknown.add(word);
                }
            } else if (needsSubcommand
                    && word.matches("[a-z-]+")
                    && !line.substring(0, line.indexOf(word)).contains("--")) {
                unknown.add(word);
            }
        }
        return unknown;
    }
}
