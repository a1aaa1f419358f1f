package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.Phase;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacedDataTest {
    private static final String PHASES = """
              check: {do: [{run: ["false"]}]}
              backup: {do: [{archive: {paths: ["${root}/orders"], to: "${backup.dir}/b.tar.gz"}}]}
              stop: {do: [{run: ["true"]}]}
            rollback:
              restore: {do: [{run: [sh, -e, restore.sh, "${replaced.dir}"], dir: "${root}"}]}
            """;

    private static final String KEEPS_ELSEWHERE = """
            aside=$PWD/$(basename "$1")
            ln -s "$aside" "$1/volume" && mkdir "$aside" && mv orders "$aside"
            """;

    @TempDir
    Path dir;

    private Scene scene;
    private JobManager jobs;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(dir.resolve("orders"), "paid");
        scene = new Scene(dir, TestRecipes.withPhases(PHASES), Map.of("root", dir.toString()));
        jobs = scene.jobs();
    }

    @AfterEach
    void stop() {
        scene.close();
    }

    @Test
    void whatAFailedRestoreMovedIsReportedAndListed() throws IOException {
        StepResult result = run(restore("mv orders \"$ROTA_REPLACED_DIR\"; false"));

        Path kept = new DataLayout(dir.resolve("data")).replaced("r1", "n1");
        assertThat(result.getCode()).isEqualTo("EXIT_STATUS");
        assertThat(kept.resolve("orders")).hasContent("paid");
        assertThat(ReplacedFacts.of(result.getFactsMap()).locations())
                .extracting(ReplacedFacts.Location::path, ReplacedFacts.Location::sizeBytes)
                .containsExactly(tuple(kept.toString(), 4L));
        assertThat(listed()).extracting(Backup::getPath).containsExactly(kept.toString());
    }

    @Test
    void dataElsewhereStaysUntilItExpires() throws IOException {
        StepResult result = run(restore(KEEPS_ELSEWHERE + "echo skipped >\"$1/notes.txt\""));
        Path aside = dir.resolve(".rota-replaced-r1-n1");
        assertThat(ReplacedFacts.of(result.getFactsMap()).notes()).containsExactly("skipped");

        cleanUpAfter(13);
        assertThat(listed())
                .extracting(Backup::getPath, Backup::getSizeBytes)
                .containsExactly(tuple(aside.toString(), 4L));

        cleanUpAfter(15);
        assertThat(aside).doesNotExist();
        assertThat(dir.resolve("data/backups")).isEmptyDirectory();
    }

    @Test
    void aLaterWritePostponesTheExpiry() throws IOException {
        run(restore(KEEPS_ELSEWHERE + "touch -d '10 days' $aside/orders; touch -d '5 years' $aside/misdated"));
        cleanUpAfter(23);
        assertThat(dir.resolve(".rota-replaced-r1-n1/orders")).hasContent("paid");
        cleanUpAfter(25);
        assertThat(listed()).isEmpty();
    }

    @Test
    void processesThatStillUseTheDataAreNamed() throws IOException {
        Process inside = new ProcessBuilder("cat")
                .directory(Files.createDirectory(dir.resolve("inbox")).toFile())
                .start();
        Process writer = new ProcessBuilder("cat")
                .redirectOutput(dir.resolve("orders").toFile())
                .start();
        try {
            StepResult result = run(restore(KEEPS_ELSEWHERE + "mv inbox $aside"));
            assertThat(ReplacedFacts.of(result.getFactsMap()).notes())
                    .map(note -> Long.parseLong(note.split(" ", 3)[1]))
                    .containsExactlyInAnyOrder(inside.pid(), writer.pid());
        } finally {
            inside.destroy();
            writer.destroy();
        }
    }

    @Test
    void expiryFollowsNoOtherLinkAndSparesWhatWasMovedAway() throws IOException {
        run(restore(KEEPS_ELSEWHERE + "mv \"$aside\" rescued; ln -s \"$PWD/rescued\" \"$1/other\""));

        cleanUpAfter(15);

        assertThat(dir.resolve("rescued/orders")).hasContent("paid");
    }

    @Test
    void dataThatWasDeletedManuallyIsNotListed() throws IOException {
        run(restore(KEEPS_ELSEWHERE));

        FileTrees.delete(dir.resolve(".rota-replaced-r1-n1"));

        assertThat(listed()).isEmpty();
    }

    @Test
    void nothingIsKeptOnceTheOperatorHasGivenItUp() throws IOException {
        StepResult result = run(restore("test -z \"$1$ROTA_REPLACED_DIR\"").setDiscardReplaced(true));

        assertThat(result.getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        assertThat(result.getFactsMap()).isEmpty();
    }

    @Test
    void theBackupBeforeARestoreOutlastsNewerOnesUntilItExpires() throws IOException {
        StepResult result = run(step("backup").putValues("hop.restore", "yes"));
        Path archive = Path.of(
                ReplacedFacts.of(result.getFactsMap()).locations().get(0).path());
        for (int i = 0; i < BackupStore.DEFAULT_KEEP; i++) {
            run(step("backup").putValues("hop.id", "r1." + i));
        }

        cleanUpAfter(13);
        assertThat(archive).exists();
        cleanUpAfter(15);
        assertThat(archive).doesNotExist();
    }

    @Test
    void aBackupIsReadWithoutTheRecipesCheck() throws IOException {
        StepResult made = run(step("backup"));
        String sha256 = made.getFactsOrThrow("backup.sha256");
        DataLayout places = new DataLayout(dir.resolve("data"));
        assertThat(BackupStore.inventory(places, "n1", List.of()).getArchivesList())
                .containsExactly("r1/" + sha256);
        assertThat(run(step("check").setVerifyOnly(true).putLaterBackups("r1", sha256))
                        .getOutcome())
                .isEqualTo(StepOutcome.STEP_OUTCOME_DONE);

        Files.delete(Path.of(made.getFactsOrThrow("backup.path")));

        assertThat(BackupStore.inventory(places, "n1", List.of()).getArchivesList())
                .isEmpty();
        assertThat(run(step("check").setVerifyOnly(true).putLaterBackups("r1", sha256))
                        .getCode())
                .isEqualTo("BACKUP_MISSING");
    }

    private RunStep.Builder restore(String script) throws IOException {
        Files.writeString(dir.resolve("restore.sh"), script);
        return step("restore").setBack(true);
    }

    private RunStep.Builder step(String phase) {
        RunStep.Builder step = scene.order(phase).toBuilder();
        step.getIdBuilder().setAttempt(scene.results.size() + 1);
        return step;
    }

    private StepResult run(RunStep.Builder step) {
        int index = scene.results.size();
        jobs.run(step.build());
        await().atMost(Duration.ofSeconds(60)).until(() -> scene.results.size() > index);
        return scene.results.get(index);
    }

    private void cleanUpAfter(int days) throws IOException {
        RunStep.Builder cleanup = step("cleanup");
        cleanup.getIdBuilder().setRolloutId("r2");
        jobs.backups()
                .done(cleanup.build(), Phase.CLEANUP, Map.of(), Instant.now().plus(Duration.ofDays(days)));
    }

    private List<Backup> listed() {
        return jobs.backups().list(1).getReplacedList();
    }
}
