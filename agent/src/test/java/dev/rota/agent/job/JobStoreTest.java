package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.job.store.JobStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobStoreTest {
    @TempDir
    Path root;

    @Test
    void prunesInTheOrderOfAcknowledgementAcrossARestart() throws IOException {
        JobStore before = new JobStore(root, 2);
        JobId newer = acknowledged(before, "r1");
        acknowledged(before, "r2");
        Files.setLastModifiedTime(root.resolve("r2/n1.stop.1/acked"), FileTime.fromMillis(0));

        JobStore store = new JobStore(root, 2);
        JobId newest = acknowledged(store, "r3");
        store.prune();

        assertThat(store.all().keySet()).containsExactly(newer, newest);
        assertThat(root.toFile().list()).containsExactlyInAnyOrder("r1", "r3");
    }

    @Test
    void keepsAStepThatRunsAgainAfterItsDirectoryWasRemoved() throws IOException {
        JobStore store = new JobStore(root, 1);
        JobId again = acknowledged(store, "r1");
        acknowledged(store, "r2");
        FileTrees.delete(root.resolve("r1"));
        FileTrees.delete(root.resolve("r2"));
        Files.createDirectories(store.directory(again).path());
        JobId newest = acknowledged(store, "r3");

        store.prune();

        assertThat(store.all().keySet()).containsExactly(again, newest);
    }

    @Test
    void sweepsWhatAnInterruptedRemovalHasLeft() throws IOException {
        Files.createDirectories(root.resolve(".doomed-r1-n1.stop.1/a0"));
        Files.createDirectories(root.resolve("r1"));

        new JobStore(root, 1).sweep();

        assertThat(root).isEmptyDirectory();
    }

    private static JobId acknowledged(JobStore store, String rollout) throws IOException {
        JobId id = JobId.of(Scene.ID.toBuilder().setRolloutId(rollout).build());
        Files.createDirectories(store.directory(id).path());
        store.acknowledge(id);
        return id;
    }
}
