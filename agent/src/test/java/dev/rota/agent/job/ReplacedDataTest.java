package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.replaced.ReplacedDataRequests;
import dev.rota.contract.protocol.Phase;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.ReplacedDataResult;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import dev.rota.wire.agent.v1.UseReplacedData;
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
            merge: {run: [sh, -e, merge.sh], dir: "${root}"}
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
    void dataThatNobodyAgreedToLoseStaysUntilItIsDiscarded() throws IOException, InterruptedException {
        Path archive =
                backUpAndAge(step("backup").putValues("hop.restore", "yes").setReplacedExpires(false));
        StepResult result = run(restore(KEEPS_ELSEWHERE).setReplacedExpires(false));
        assertThat(ReplacedFacts.of(result.getFactsMap()).locations())
                .singleElement()
                .matches(ReplacedFacts.Location::untilDiscarded);
        // An agreement to a later attempt does not cover what the first has replaced.
        run(restore("true"));

        cleanUpAfter(400);
        assertThat(dir.resolve(".rota-replaced-r1-n1/orders")).hasContent("paid");
        assertThat(archive).exists();

        assertThat(use("r1", false).getLinesList()).hasSize(2);
        assertThat(dir.resolve(".rota-replaced-r1-n1")).doesNotExist();
        assertThat(dir.resolve("data/backups/r1")).doesNotExist();
        assertThat(use("r1", false).getUnknown()).isTrue();
    }

    @Test
    void whatRelease130HasLeftDoesNotExpire() throws IOException {
        Path archive = backUpAndAge(step("backup").putValues("hop.restore", "yes"));
        run(restore(KEEPS_ELSEWHERE));
        Path made = dir.resolve("data/backups/r1/.made-n1");
        Files.write(
                made,
                Backup.parseFrom(Files.readAllBytes(made)).toBuilder()
                        .clearExpires()
                        .build()
                        .toByteArray());
        Path record = made.resolveSibling(".replaced-n1");
        BackupList.Builder old = BackupList.parseFrom(Files.readAllBytes(record)).toBuilder();
        old.getBackupsBuilder(0).clearExpires();
        old.getReplacedBuilder(0).clearExpires();
        Files.write(record, old.build().toByteArray());

        cleanUpAfter(400);

        assertThat(archive).exists();
        assertThat(listed()).singleElement().matches(data -> data.hasExpires() && !data.getExpires());
        assertThat(jobs.backups().list(1).getBackupsList())
                .filteredOn(Backup::hasKeepUntil)
                .singleElement()
                .matches(data -> data.hasExpires() && !data.getExpires());
    }

    @Test
    void neitherAnOrdinaryBackupNorAnotherPathIsDiscarded() throws IOException, InterruptedException {
        Path archive = Path.of(run(step("backup")).getFactsOrThrow("backup.path"));
        assertThat(use("r1", false).getUnknown()).isTrue();
        assertThat(use("../backups/r1", false).getError()).isNotEmpty();

        run(restore(KEEPS_ELSEWHERE));
        assertThat(use("r1", false).getLinesList()).hasSize(1);

        assertThat(archive).exists();
    }

    @Test
    void theFilesThatAreNewerThanTheBackupAreCounted() throws IOException {
        scene.close();
        scene = new Scene(
                dir, TestRecipes.withPhases(PHASES.replaceAll("merge:.*", "")), Map.of("root", dir.toString()));
        jobs = scene.jobs();
        run(step("backup"));

        run(restore("touch -d '1 hour ago' orders; echo new >later; touch -d '1 minute' later; mv orders later \"$1\"")
                .setBackupHop("r1")
                .setReplacedComplete(true));

        assertThat(listed())
                .extracting(Backup::getComplete, Backup::getBeyond)
                .containsExactly(tuple(true, "1 of 2 files modified after the backup (4 B)"));
    }

    @Test
    void theRecipeDescribesAndMergesItsCopy() throws IOException, InterruptedException {
        run(restore("mv orders \"$1/mergeable\"; echo '1 order' >\"$1/beyond.txt\""));
        assertThat(listed())
                .extracting(Backup::getBeyond, Backup::getMergeable)
                .containsExactly(tuple("1 order", true));
        Files.writeString(dir.resolve("merge.sh"), "echo 'error: the shop is closed' >&2; false");
        assertThat(use("r1", true).getError()).isEqualTo("the shop is closed");

        Files.writeString(dir.resolve("merge.sh"), "mv \"$ROTA_REPLACED_DIR/mergeable\" orders; echo returned");

        assertThat(use("r1", true).getLinesList()).containsExactly("returned");
        assertThat(dir.resolve("orders")).hasContent("paid");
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
        Path archive = backUpAndAge(step("backup").putValues("hop.restore", "yes"));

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

    /** Makes a backup, and so many newer ones that their number no longer protects it. */
    private Path backUpAndAge(RunStep.Builder backup) {
        StepResult result = run(backup);
        for (int i = 0; i < BackupStore.DEFAULT_KEEP; i++) {
            run(step("backup").putValues("hop.id", "r1." + i));
        }
        return Path.of(ReplacedFacts.of(result.getFactsMap()).locations().get(0).path());
    }

    private ReplacedDataResult use(String hop, boolean merge) throws InterruptedException {
        return new ReplacedDataRequests(jobs.subjects().product(), jobs.backups())
                .answer(UseReplacedData.newBuilder().setHop(hop).setMerge(merge).build());
    }

    private RunStep.Builder restore(String script) throws IOException {
        Files.writeString(dir.resolve("restore.sh"), script);
        return step("restore").setBack(true);
    }

    private RunStep.Builder step(String phase) {
        RunStep.Builder step = scene.order(phase).toBuilder().setReplacedExpires(true);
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
