package dev.rota.agent.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

class EmptyValuesTest {
    @Test
    void everyOptionAndArgumentRefusesAnEmptyValue() {
        walk(new CommandLine(new RotaAgent()), List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            join --coordinator 127.0.0.1:1, | --coordinator
            join --parameter =x             | --parameter
            rehearse --to 2.0 --to=         | --to
            """)
    void anEmptyPartOfAValueIsRefused(String line, String name) {
        assertRefused(name, List.of(line.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({"join, --parameter", "try, --set", "rehearse, --set"})
    void aRecipeParameterMayBeEmpty(String command, String option) {
        assertThat(parse(List.of(command, option, "unit="), new StringWriter())).isZero();
    }

    private void walk(CommandLine command, List<String> path) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            String name = option.longestName();
            assertRefused(name, path, name + "=");
            if (option.arity().max() > 0) {
                assertRefused(name, path, name, "");
                assertRefused(name, path, name, " \t");
            }
            if (!option.splitRegex().isEmpty()) {
                assertRefused(name, path, name, ",");
            }
        }
        List<String> before = new ArrayList<>(path);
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

    private static void assertRefused(String name, List<String> path, String... more) {
        List<String> words = with(path, more);
        StringWriter err = new StringWriter();

        assertThat(parse(words, err)).as("%s", words).isEqualTo(2);
        assertThat(err.toString().lines().findFirst().orElseThrow())
                .as("%s", words)
                .contains(name);
    }

    /** With {@code --help}, required arguments may be missing, and a line that is accepted changes nothing on this host. */
    private static int parse(List<String> words, StringWriter err) {
        String[] line = Stream.concat(Stream.of("--help"), words.stream()).toArray(String[]::new);
        return RotaAgent.run(line, new PrintWriter(new StringWriter()), new PrintWriter(err, true));
    }
}
