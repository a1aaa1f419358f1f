package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.contract.Condition;
import dev.rota.contract.Recipe;
import dev.rota.contract.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProductQueriesTest {
    private final Bench bench;
    private final ProductQueries queries;

    ProductQueriesTest(@TempDir Path directory) {
        bench = new Bench(directory);
        queries = new ProductQueries(bench.context);
    }

    @Test
    void aListBeyondItsLimitFails() throws IOException {
        bench.file("members", IntStream.range(0, 257).mapToObj(i -> "n" + i).collect(Collectors.joining("\n")));
        bench.file("replicas", "table 1\n".repeat(1001));
        assertThatThrownBy(() -> queries.members(bench.deadline())).hasMessageContaining("257 entries");
        assertThatThrownBy(() -> queries.replicas(bench.deadline())).hasMessageContaining("1001 entries");
    }

    @Test
    void truncatedOutputGivesAFirstMatchButNoList() throws ActionFailure, IOException, InterruptedException {
        bench.file("version", "1.0" + "\n".repeat(300_000));
        bench.file("members", "n1" + "\n".repeat(300_000) + "n2");
        assertThat(queries.version(bench.deadline())).isEqualTo("1.0");
        assertThatThrownBy(() -> queries.members(bench.deadline())).hasMessageContaining("too long");
    }

    @Test
    void truncatedOutputDoesNotProveThatAPatternIsAbsent() throws InterruptedException {
        Work.Run run = new Work.Run(
                List.of("seq", "99999"),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(0),
                List.of(),
                List.of("99999"));
        assertThat(bench.ask(new Condition.CommandAnswers(run)).holds()).isFalse();
    }

    @Test
    void theCauseOfAFailedListIsNotCutOff() {
        String cause = "the mirror failed" + ", and more".repeat(40);
        Recipe.Query list =
                new Recipe.Query(Bench.run("sh", "-c", "echo error: " + cause + "; exit 1"), "(?<name>.+)", true);
        assertThatThrownBy(() -> ModuleQuery.ask(bench.context, list, bench.deadline()))
                .hasMessage(cause);
    }
}
