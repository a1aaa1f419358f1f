package dev.rota.coordinator.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.journal.storage.DiskFiles;
import dev.rota.coordinator.journal.storage.Generation;
import dev.rota.coordinator.journal.storage.JournalCopy;
import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GenerationFenceTest {
    @Test
    void aFormerMajorityStopsWithoutLearningTheTermAndRejoinsEmpty(@TempDir Path directory) throws Exception {
        List<String> former = List.of("a", "b");
        try (JournalCluster cluster = new JournalCluster(directory, "a", "b", "c").startAll()) {
            cluster.append("shared");
            cluster.awaitEntries(List.of("shared"), "a", "b", "c");
            cluster.stop("c");
            cluster.append("lost");
            Generation generation = recover(cluster.journal("c"), "c");

            cluster.start("c");

            for (String name : former) {
                await().atMost(JournalCluster.patience())
                        .until(() -> cluster.listener(name).halted().isPresent());
                assertThat(cluster.listener(name).halted().orElseThrow()).hasMessageContaining("is superseded");
                cluster.stop(name);
                try (JournalCopy journal = JournalCopy.of(cluster.journal(name), name)) {
                    assertThat(journal.term()).isLessThan(generation.number());
                }
                assertThatThrownBy(() -> cluster.start(name)).hasMessageContaining("is superseded");
                cluster.stop(name);
            }
            cluster.append("recovered");
            assertThat(cluster.get("c").term()).isGreaterThan(generation.number());

            for (String name : former) {
                Files.move(cluster.journal(name), directory.resolve("old-" + name));
                cluster.start(name);
                cluster.awaitEntries(List.of("shared", "recovered"), name);
                JournalCluster.answer(cluster.leader().addMember(name));
            }
            cluster.stop("c");
            cluster.append("grown");
            cluster.awaitEntries(List.of("shared", "recovered", "grown"), "a", "b");
        }
    }

    private static Generation recover(Path path, String name) throws IOException, JournalException {
        try (JournalCopy journal = JournalCopy.of(path, name)) {
            Generation generation = Generation.after(
                    journal.roster(journal.last()).cluster(), journal.term(), journal.last(), Instant.now());
            generation.start(new DiskFiles(path), name, "shared".getBytes(UTF_8), path.toString());
            return generation;
        }
    }
}
