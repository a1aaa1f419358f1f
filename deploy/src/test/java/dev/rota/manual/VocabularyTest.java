package dev.rota.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual, the help, the golden screens and the comments use the field's terms. */
class VocabularyTest {
    private static final Pattern RETIRED = Pattern.compile(
            ("\\b(ways? back|(take[sn]?|taking|took|puts?|putting) (\\w+ )?back|(go(es|ing)?|went|gone) back|anew"
                            + "|(is|are|be|was|were) told|under way|(go(es|ing)?|went) on|load(s|ed|ing)? (\\w+ )?again"
                            + "|a person|whoever|somebody|by hand|side by side|carr(y|ies|ied) (\\w+ )?out|look(s|ed)? at)\\b(?!-)")
                    .replace(" ", "\\s+"),
            Pattern.CASE_INSENSITIVE);

    /** Scripts may match these JSON values, so they stay. */
    private static final String API_VALUES = "\"(under way|went back|go on)\"";

    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^ *(?:/\\*+|\\*|//)|; //)(.*)$");

    private static final List<Path> SCREENS = List.of(
            Path.of("../cli/src/test/resources/golden"),
            Path.of("../coordinator/src/test/resources/golden/plan"),
            Path.of("src/test/resources/golden"),
            Path.of("src/main/resources/dev/rota/demo/usage.txt"));

    @Test
    void theManualHasNoRetiredPhrase() throws IOException {
        assertThat(retired(ManualPage.all().stream().map(ManualPage::file).toList()))
                .isEmpty();
    }

    @Test
    void helpAndScreensHaveNoRetiredPhrase() throws IOException {
        for (Path directory : SCREENS) {
            try (Stream<Path> files = Files.walk(directory)) {
                assertThat(retired(files.filter(Files::isRegularFile).toList())).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"proto", "agent", "coordinator", "coordinator/notes", "cli", "deploy"})
    void commentsHaveNoRetiredPhrase(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main"))) {
            List<Path> sources =
                    files.filter(f -> f.toString().matches(".*\\.(java|proto)")).toList();
            assertThat(retired(
                            sources,
                            text -> COMMENT.matcher(text)
                                    .results()
                                    .map(m -> m.group(1))
                                    .collect(Collectors.joining(" "))))
                    .isEmpty();
        }
    }

    private static List<String> retired(List<Path> files) throws IOException {
        return retired(files, text -> text);
    }

    private static List<String> retired(List<Path> files, UnaryOperator<String> prose) throws IOException {
        assertThat(files).isNotEmpty();
        List<String> found = new ArrayList<>();
        for (Path file : files) {
            RETIRED.matcher(prose.apply(Files.readString(file)).replaceAll(API_VALUES, ""))
                    .results()
                    .forEach(match -> found.add(file + ": " + match.group()));
        }
        return found;
    }
}
