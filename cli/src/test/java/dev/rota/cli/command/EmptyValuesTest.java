package dev.rota.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.command.Harness.Result;
import dev.rota.wire.operator.v1.RunScriptRequest;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

class EmptyValuesTest {
    private final Harness rota = new Harness();

    @AfterEach
    void close() {
        rota.close();
    }

    /** With {@code --help}, required arguments may be missing, and a line that is accepted does nothing. */
    @Test
    void everyOptionAndArgumentRefusesAnEmptyValue() {
        walk(Rota.commandLine(rota.session(new StringWriter(), new StringWriter()), "1.2.3"), List.of());
    }

    @Test
    void anEmptyWindowDoesNotStartTheWorkNow() {
        assertRefused("--in-window", List.of("restart", "chat", "--in-window", "", "--no-wait", "--apply"));
    }

    @Test
    void anEmptyChecksumDoesNotSkipVerification(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("toy.bin"), "toy");

        assertRefused("--sha256", List.of("releases", "add", "toy", "2.2", "--file", file.toString(), "--sha256", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --identity= status                        | --identity
            restart chat --nodes n1,                  | --nodes
            reload chat --modules a,,b                | --modules
            reload chat --modules a --modules=        | --modules
            plan chat --to 2.0 --assume ldap=         | --assume
            plan chat --to 2.0 --no-defer-finalize=   | --defer-finalize
            plan chat --to 2.0 --assume =no           | --assume
            freezes add --for 1h --reason x --cluster=, | --cluster
            """)
    void anEmptyPartOfALineIsRefused(String line, String name) {
        assertRefused(name, List.of(line.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restart: {cluster: chat, nodes: ""}                   | nodes
            reload: {cluster: chat, modules: ","}                 | modules
            reload: {cluster: chat, modules: [a, " "]}            | modules
            upgrade: {cluster: chat, to: 2.0, assume: {ldap: ""}} | assume
            """)
    void aScriptWithAnEmptyValueIsOnlyChecked(String step, String key, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("s.yaml"), "name: s\nsteps:\n  - " + step + "\n");

        Result result = rota.run("run", file.toString());

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains("s.yaml:3:", key, "1 problem;");
        assertThat(rota.operator.request(RunScriptRequest.class).getCheck()).isTrue();
    }

    private void walk(CommandLine command, List<String> path) {
        List<String> line = with(path, "--help");
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (option.inherited() && !path.equals(List.of("rollouts", "list"))) {
                continue; // one subcommand stands for all
            }
            String name = option.longestName();
            if (List.of("--zone", "--role", "--host").contains(name) && path.contains("nodes")) {
                assertRefused(name, line, name, " ");
                continue;
            }
            assertRefused(name, line, name + "=");
            if (option.arity().max() > 0) {
                assertRefused(name, line, name, "");
                assertRefused(name, line, name, " \t");
            }
            if (!option.splitRegex().isEmpty()) {
                assertRefused(name, line, name, ",");
            }
        }
        List<String> before = new ArrayList<>(line);
        for (PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
            assertRefused(parameter.paramLabel(), before, "");
            assertRefused(parameter.paramLabel(), before, " ");
            before.add("1");
        }
        command.getSubcommands().forEach((name, subcommand) -> walk(subcommand, with(path, name)));
    }

    private static List<String> with(List<String> words, String... more) {
        return Stream.concat(words.stream(), Stream.of(more)).toList();
    }

    private void assertRefused(String name, List<String> path, String... more) {
        List<String> words = with(path, more);

        Result result = rota.run(words.toArray(String[]::new));

        assertThat(result.exitCode()).as("%s", words).isEqualTo(2);
        assertThat(result.err()).as("%s", words).contains(name);
        assertThat(rota.operator.requests()).as("%s", words).isEmpty();
    }
}
