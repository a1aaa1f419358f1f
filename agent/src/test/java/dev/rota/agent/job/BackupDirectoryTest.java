package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.job.store.BackupDirectory;
import dev.rota.contract.protocol.BackupResult;
import dev.rota.contract.template.Values;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The setting {@code backups.directory}. */
class BackupDirectoryTest {
    @TempDir
    Path dir;

    private int attempt;

    @BeforeEach
    void createFiles() throws IOException {
        for (String name : List.of("data", "a/n1", "b/n1")) {
            Files.createDirectories(dir.resolve(name));
        }
        Files.writeString(dir.resolve("live"), "saved");
    }

    @Test
    void backupsStayUsableWhenTheDirectoryIsSetChangedAndRemoved() throws IOException {
        String first = backUp("r1").getFactsOrThrow(BackupResult.SHA256);
        int made = 1;
        for (String disk : List.of("a", "b", "", "a")) {
            use(disk);
            backUp("r" + ++made);
            assertThat(listed()).hasSize(made).allMatch(b -> b.getProblem().isEmpty());
            assertThat(run("r9", "stop", order -> order.setBackupHop("r1").setBackupSha256(first))
                            .getMessage())
                    .isEmpty();
        }
        assertThat(dir.resolve("b/n1/r3/n1/b.tar.zst")).isRegularFile();

        run("r5", "stop", order -> order.setPruneBackups(true));

        assertThat(listed()).extracting(Backup::getHop).containsExactly("r5", "r4", "r3");
        assertThat(dir.resolve("a/n1").toFile().list()).containsExactlyInAnyOrder("r3", "r4", "r5");
        assertThat(dir.resolve("data/backups.local/r1")).doesNotExist();
    }

    @Test
    void aDiskThatIsNotMountedIsAnErrorUntilItIsBack() throws IOException {
        use("a");
        backUp("r1");
        Files.move(dir.resolve("a/n1"), dir.resolve("unmounted"));
        use("a");

        assertThat(backUp("r2").getMessage()).contains(dir.resolve("a/n1").toString(), "mount");
        assertThat(dir.resolve("a")).isEmptyDirectory();
        assertThat(BackupStore.inventory(places(), "n1", List.of()).getComplete())
                .isFalse();
        assertThat(run("r2", "stop", order -> {}).getMessage()).isEmpty();

        Files.move(dir.resolve("unmounted"), dir.resolve("a/n1"));
        assertThat(backUp("r2").getMessage()).isEmpty();
    }

    @Test
    void anEmptyMountPointIsNotTakenForTheDisk() throws IOException {
        Files.createDirectory(dir.resolve("c"));
        use("c");
        assertThat(dir.resolve("c")).isEmptyDirectory();
        use("");
        assertThat(backUp("r1").getMessage()).isEmpty();
    }

    @Test
    void theOperatorsOwnLinkStays() throws IOException {
        Files.createSymbolicLink(places().backups(), Path.of("../a"));
        backUp("r1");
        use("");
        assertThat(places().backupsArePlaced()).isTrue();
        use("b");
        assertThat(listed()).extracting(Backup::getHop).containsExactly("r1");
    }

    private DataLayout places() {
        return new DataLayout(dir.resolve("data"));
    }

    private void use(String disk) throws IOException {
        BackupDirectory.use(places(), disk.isEmpty() ? Optional.empty() : Optional.of(dir.resolve(disk + "/n1")));
    }

    private List<Backup> listed() {
        return new BackupStore(places(), 3).list(1).getBackupsList();
    }

    private StepResult backUp(String rollout) throws IOException {
        return run(rollout, "backup", order -> order.putValues(Values.HOP_BACKUP, "yes"));
    }

    private StepResult run(String rollout, String phase, Consumer<RunStep.Builder> details) throws IOException {
        try (Scene scene = Scene.backingUp(
                dir,
                "- run: [\"true\"]\n",
                "- archive: {paths: [\"${root}/live\"], to: \"${backup.dir}/b.tar.zst\"}\n")) {
            RunStep.Builder order = scene.order(phase).toBuilder();
            order.getIdBuilder().setRolloutId(rollout).setAttempt(++attempt);
            details.accept(order);
            scene.jobs().run(order.build());
            await().atMost(Duration.ofSeconds(60)).until(() -> !scene.results.isEmpty());
            return scene.results.get(0);
        }
    }
}
