package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Query;
import dev.rota.contract.action.Work;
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
    void aThousandMembersWithLongNamesAreAllReported() throws ActionFailure, IOException, InterruptedException {
        List<String> names =
                IntStream.range(1000, 2000).mapToObj(i -> "n".repeat(250) + i).toList();
        bench.file("members", String.join("\n".repeat(500), names));
        assertThat(queries.members(bench.deadline())).containsExactlyElementsOf(names);
    }

    @Test
    void aMemberNameThatTheCoordinatorWouldRefuseFails() throws IOException {
        bench.file("members", "n".repeat(256));
        assertThatThrownBy(() -> queries.members(bench.deadline())).hasMessageContaining("256 characters");
    }

    @Test
    void aListBeyondItsLimitFails() throws IOException {
        bench.file("members", IntStream.range(0, 2001).mapToObj(i -> "n" + i).collect(Collectors.joining("\n")));
        bench.file("replicas", "table 1\n".repeat(1001));
        assertThatThrownBy(() -> queries.members(bench.deadline())).hasMessageContaining("2001 entries");
        assertThatThrownBy(() -> queries.replicas(bench.deadline())).hasMessageContaining("1001 entries");
    }

    @Test
    void truncatedOutputGivesAFirstMatchButNoList() throws ActionFailure, IOException, InterruptedException {
        bench.file("version", "1.0" + "\n".repeat(1_100_000));
        bench.file("members", "n1" + "\n".repeat(1_100_000) + "n2");
        assertThat(queries.version(bench.deadline())).isEqualTo("1.0");
        assertThatThrownBy(() -> queries.members(bench.deadline())).hasMessageContaining("too long");
    }

    @Test
    void truncatedOutputDoesNotProveThatAPatternIsAbsent() throws InterruptedException {
        Work.Run run = new Work.Run(
                List.of("seq", "299999"),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(0),
                List.of(),
                List.of("299999"),
                Optional.empty());
        assertThat(bench.ask(new Condition.CommandAnswers(run)).holds()).isFalse();
    }

    @Test
    void theCauseOfAFailedListIsNotCutOff() {
        String cause = "the mirror failed" + ", and more".repeat(40);
        Query list = new Query(Bench.run("sh", "-c", "echo error: " + cause + "; exit 1"), "(?<name>.+)", true);
        assertThatThrownBy(() -> ModuleQuery.ask(bench.context, list, bench.deadline()))
                .hasMessage(cause);
    }
}
