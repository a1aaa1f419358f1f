package dev.rota.agent.app.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.agent.v1.Mount;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MountQuestionTest {
    private final MountQuestion question = new MountQuestion();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 B    | false
            900 MB | false
            4,9 GB | false
            5.0 GB | true
            1.1 TB | true
            ''     | true
            """)
    void aMountIsOfferedIfItIsLargeOrWasNotMeasured(String size, boolean offered) throws IOException {
        question.add("tv", List.of(mount("web:/media", size, false)), Set.of());

        assertThat(answer("skip 1").contains("/media")).isEqualTo(offered);
        assertThat(question.parameters("tv").containsKey("skip")).isEqualTo(offered);
    }

    @Test
    void oneAnswerCoversAllApplications() throws IOException {
        addTwoApplications();

        answer("skip 1, 2 restore 3");

        assertThat(question.parameters("tv")).isEqualTo(Map.of("skip", "/tv /downloads"));
        assertThat(question.parameters("wiki")).isEqualTo(Map.of("restore_shared", "/var/lib/mysql"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "yes", "1", "skip", "skip 0", "skip 1 4", "skip 1 3", "restore 1", "skip 2 restore 2"})
    void anEmptyOrInvalidAnswerChoosesNothing(String line) throws IOException {
        addTwoApplications();

        answer(line);

        assertThat(question.parameters("tv")).isEmpty();
        assertThat(question.parameters("wiki")).isEmpty();
    }

    @Test
    void theQuestionIsRepeatedAfterAnInvalidAnswer() throws IOException {
        addTwoApplications();

        answer("skip 1 9\nskip 2\n");

        assertThat(question.parameters("tv")).isEqualTo(Map.of("skip", "/downloads"));
    }

    @Test
    void aPathThatWouldAlsoSkipADatabasesFilesIsNotOffered() throws IOException {
        question.add(
                "wiki",
                List.of(mount("db:/data", "9 GB", false), mount("web:/data/base", "9 GB", false)),
                Set.of("/data"));

        assertThat(answer("skip 1")).isEmpty();
        assertThat(question.parameters("wiki")).isEmpty();
    }

    @Test
    void aMountsNameCannotControlTheTerminal() {
        assertThat(MountQuestion.describe(mount("web:/a\033[2J\r\233b", "1 MB", false)))
                .startsWith("web:/a?[2J??b");
    }

    private void addTwoApplications() {
        question.add("tv", List.of(mount("web:/tv", "2 TB", false), mount("web:/downloads", "1 MB", true)), Set.of());
        question.add("wiki", List.of(mount("db:/var/lib/mysql", "9 GB", true)), Set.of("/var/lib/mysql"));
    }

    private String answer(String input) throws IOException {
        StringWriter out = new StringWriter();
        question.ask(new BufferedReader(new StringReader(input)), new PrintWriter(out, true));
        return out.toString();
    }

    private static Mount mount(String name, String size, boolean shared) {
        return Mount.newBuilder().setName(name).setSize(size).setShared(shared).build();
    }
}
