package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.HopRoom;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.DiskSpace;
import dev.rota.contract.protocol.BackupResult;
import dev.rota.contract.template.Values;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.Room;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator's recipe gets from the actions {@code archive} and {@code restore} alone: room checks, and kept data. */
class RestoreStepTest {
    private static final String BACKUP = """
              stop: {do: [{run: [touch, "${root}/stopped"]}]}
              backup: {do: [{archive: {paths: ["${root}/live/*"], to: "${backup.dir}/b.tar.zst"}}]}
            """;
    private static final String CHECK = "  check: {do: [{run: [\"true\"]}]}\n";
    private static final String PRECOPY =
            "  check: {do: [{archive: {paths: ['${root}/live/*'], to: '${backup.precopy}'}}]}\n";
    private static final long NO_ROOM = 1L << 60;
    private static final Map<String, String> ROLLBACKS = Map.of(
            "none",
            "",
            "direct",
            "rollback: {restore: {do: [{restore: {from: '${backup.dir}/b.tar.zst', to: '${root}/live'}}]}}",
            "script",
            """
            rollback:
              restore:
                do:
                  - restore: {from: "${backup.dir}/b.tar.zst", to: "${root}/scratch"}
                  - run: [cp, -a, "${root}/scratch", "${root}/seen"]
                  - remove: {paths: ["${root}/scratch"]}
            """);

    @TempDir
    Path dir;

    private String recipe = BACKUP + CHECK + ROLLBACKS.get("direct");
    private long floor;
    private int attempt;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            none   | yes | needs 3 MB for the backup and
            direct | yes | needs 3 MB for the backup, 3 MB for the restored files and
            script | yes | 3 MB for the backup that a rollback makes first, 3 MB for the unpacked backup and
            direct | ''  | ''
            """)
    void anUpgradeNeedsRoomForWhatItsRollbackWrites(String rollback, String backup, String demand) throws IOException {
        recipe = BACKUP + CHECK + ROLLBACKS.get(rollback);
        Files.createLink(dir.resolve("live/files/link"), write("live/files/large", "x".repeat(3 << 20)));
        floor = NO_ROOM;
        StepResult result = run("check", order -> order.putValues(Values.HOP_BACKUP, backup));
        assertThat(result.getCode()).isEqualTo(demand.isEmpty() ? "" : "DISK_FULL");
        assertThat(result.getMessage()).contains(demand);
    }

    @Test
    void thePlanAndTheCheckMakeOneDemandForAStoredTree() throws IOException, InterruptedException {
        recipe = BACKUP
                + PRECOPY
                + ROLLBACKS.get("script").replace("scratch\"}", "scratch\", against: [\"${root}/live/*\"]}");
        write("live/files/large", "x".repeat(20 << 20));
        Room fits = planned();
        assertThat(fits.getShortage() + fits.getUnknown()).isEmpty();
        assertThat(fits.getBytes()).isEqualTo(20 << 20);
        assumeThat(fits.getCloned()).isFalse();
        assertThat(fits.getNeeds()).startsWith("20.6 MB of the ");

        floor = NO_ROOM;
        String demand =
                "needs 20 MB for the backup, 307.1 KB for files that change meanwhile, 307.1 KB for the unpacked backup and";
        assertThat(planned().getShortage()).contains(demand, "backups.directory", "backups.keep");
        assertThat(run("check", order -> order.putValues(Values.HOP_BACKUP, "yes"))
                        .getMessage())
                .contains(demand);

        floor = 0;
        run("backup", order -> {});
        assertThat(planned().getNeeds()).matches("614.. KB of the .*");
    }

    @Test
    void aMeasurementThatTakesTooLongLeavesTheSizeUnknown() throws InterruptedException {
        String slow = BACKUP.replace("zst\"}}", "zst\"}, unless: [{run: [sleep, '30']}]}");
        StepContext context = new ContextFactory(
                        "n1",
                        TestRecipes.withPhases(slow),
                        Map.of("root", dir.toString()),
                        RunAs.self(),
                        new DataLayout(dir),
                        (sha256, offset, limit, sink) -> {},
                        0,
                        0,
                        Clock.systemUTC())
                .observation();
        assertThat(new HopRoom(context).planned(Duration.ofMillis(200)).getUnknown())
                .contains("took more than");
    }

    private Room planned() throws IOException, InterruptedException {
        try (Scene scene = new Scene(dir, TestRecipes.withPhases(recipe), Map.of("root", dir.toString()))) {
            scene.diskFloorBytes = floor;
            RunStep.Builder order = scene.order("check").toBuilder().putValues(Values.HOP_BACKUP, "yes");
            return scene.jobs()
                    .list(ListBackups.newBuilder().setRoomFor(order).build())
                    .getRoom();
        }
    }

    @Test
    void withoutPreparationsTheStopChecksUnlessItBelongsToTheRollback() throws IOException {
        recipe = BACKUP;
        write("live/large", "x");
        floor = NO_ROOM;
        Consumer<RunStep.Builder> hop = order -> order.putValues(Values.HOP_BACKUP, Values.STOPPED_BACKUP);
        assertThat(run("stop", hop).getCode()).isEqualTo("DISK_FULL");
        assertThat(dir.resolve("stopped")).doesNotExist();
        assertThat(run("stop", hop.andThen(order -> order.setBack(true).putValues(Values.HOP_ID, "r1.1.back")))
                        .getCode())
                .isEmpty();
    }

    @Test
    void aRollbackChecksTheRoomForItsBackupsContent() throws IOException {
        Path file = write("live/files/a", "x".repeat(3 << 20));
        String sha256 = run("backup", order -> {}).getFactsOrThrow(BackupResult.SHA256);
        Files.delete(file);
        Consumer<RunStep.Builder> rollback =
                order -> order.setBack(true).setBackupHop("r1").setBackupSha256(sha256);
        assertThat(run("check", rollback).getCode()).isEmpty();
        floor = 2 * DiskSpace.free(dir);
        StepResult result = run("check", rollback);
        assertThat(result.getCode()).isEqualTo("DISK_FULL");
        assertThat(result.getMessage()).contains(" 3 MB ");
    }

    @Test
    void aFailedBackupLeavesNothingButTheCompletedOnes() throws IOException {
        write("live/a", "old");
        run("backup", order -> {});
        recipe = """
                  stop: {do: [{run: ["true"]}]}
                  backup:
                    do:
                      - run: [sh, -c, 'echo half >"$0/dump"; exit 1', "${backup.dir}"]
                      - archive: {paths: ["${backup.dir}/dump"], to: "${backup.dir}/b.tar.zst"}
                """;

        assertThat(run("backup", order -> order.putValues(Values.HOP_ID, "r1.2"))
                        .getCode())
                .isNotEmpty();

        assertThat(dir.resolve("data/backups").toFile().list()).containsExactly("r1");
        assertThat(dir.resolve("data/backups/r1/n1/b.tar.zst")).exists();
    }

    @Test
    void whatARestoreReplacesIsKept() throws IOException {
        Files.createLink(write("live/more/b", "old").resolveSibling("link"), write("live/files/a", "old"));
        write("live/config", "old");
        run("backup", order -> {});
        write("live/files/a", "new");
        write("live/config", "new");

        StepResult result = run("restore", order -> order.setBack(true));

        assertThat(result.getMessage()).isEmpty();
        Path kept = dir.resolve("data/backups/r1/.rota-replaced-r1-n1");
        for (String name : new String[] {"live/files/a", "live/config"}) {
            assertThat(dir.resolve(name)).hasContent("old");
            assertThat(kept.resolve("1" + dir).resolve(name)).hasContent("new");
        }
        assertThat(kept.toFile().list()).containsExactly("1");
        assertThat(Files.isSameFile(dir.resolve("live/files/a"), dir.resolve("live/more/link")))
                .isTrue();
    }

    @Test
    void aDirectoryThatTheBackupLacksIsNotEmptied() throws IOException {
        write("live/files/a", "old");
        run("backup", order -> {});
        Path added = write("live/later/a", "new");
        assertThat(run("restore", order -> order.setBack(true)).getMessage()).isEmpty();
        assertThat(added).exists();
    }

    @Test
    void skippedAndReplacedDataIsNotArchivedAndScratchIsNotKept() throws IOException {
        recipe = BACKUP + ROLLBACKS.get("script");
        write("live/files/a", "old");
        write("live/files/.rota-replaced-earlier/a", "kept");
        write("live/.rota-replaced-earlier/a", "kept");
        write("live/.rota-skip", write("live/files/media/a", "film").getParent() + "\n");
        write("scratch/files/stale", "");
        run("backup", order -> {});

        StepResult result = run("restore", order -> order.setBack(true));

        assertThat(dir.resolve("seen").toFile().list()).containsExactlyInAnyOrder("files", ".rota-skip");
        assertThat(dir.resolve("seen/files").toFile().list()).containsExactly("a");
        assertThat(ReplacedFacts.of(result.getFactsMap()).locations()).isEmpty();
    }

    private StepResult run(String phase, Consumer<RunStep.Builder> details) throws IOException {
        try (Scene scene = new Scene(dir, TestRecipes.withPhases(recipe), Map.of("root", dir.toString()))) {
            scene.diskFloorBytes = floor;
            RunStep.Builder order = scene.order(phase).toBuilder();
            order.getIdBuilder().setAttempt(++attempt);
            details.accept(order);
            scene.jobs().run(order.build());
            await().atMost(Duration.ofSeconds(60)).until(() -> !scene.results.isEmpty());
            return scene.results.get(0);
        }
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(dir.resolve(name).resolveSibling(""));
        return Files.writeString(dir.resolve(name), text);
    }
}
