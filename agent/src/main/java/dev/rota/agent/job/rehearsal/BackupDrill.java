package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.account.TestAccount;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.archive.ArchiveTrees;
import dev.rota.agent.action.observe.BackupCensus;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.DrillJob;
import dev.rota.contract.protocol.DrillOutcome;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.contract.text.Text;
import dev.rota.internal.census.Census;
import dev.rota.wire.agent.v1.RehearsalHop;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Restores a stored backup in the sandbox of a rehearsal, starts the installed release on it, logs in and compares the census. */
public record BackupDrill(RehearsalSettings settings) implements DrillJob.Sandbox {
    /** A lack of these says nothing about the backup. */
    private static final Set<String> RESOURCES = Set.of(StepCode.DISK_FULL.name(), RehearsalFailure.MEMORY_LIMIT);

    @Override
    public Result run(ContextFactory contexts, RunStep order, Source backup, Consumer<String> actions)
            throws ActionFailure {
        Recipe recipe = contexts.recipe();
        if (contexts.observation().isComposeService()) {
            return new Result(DrillOutcome.READ, "a Compose service has no sandbox", Duration.ZERO);
        } else if (recipe.rehearsal()
                .filter(section -> section.stages().containsKey(Stage.DRILL))
                .isEmpty()) {
            return new Result(
                    DrillOutcome.READ, "the recipe " + recipe.name() + " has no stage 'drill'", Duration.ZERO);
        }
        Rehearse request = Rehearse.newBuilder()
                .setId("drill")
                .setRecipe(recipe.name())
                .setRecipeDigest(recipe.digest())
                .addHops(RehearsalHop.newBuilder().putAllValues(order.getValuesMap()))
                .build();
        Trial trial = new Trial(contexts, backup);
        RehearsalResult result = new RehearsalRun(request, contexts, trial, settings, progress -> {
                    if (!progress.getAction().isEmpty()) {
                        actions.accept(progress.getAction());
                    }
                })
                .run();
        boolean lacksResources = RESOURCES.contains(result.getCode());
        return switch (result.getOutcome()) {
            case REHEARSAL_OUTCOME_PASSED ->
                new Result(DrillOutcome.PASSED, String.join("; ", trial.checked), trial.restore);
            case REHEARSAL_OUTCOME_REFUSED -> new Result(DrillOutcome.READ, result.getMessage(), Duration.ZERO);
            case REHEARSAL_OUTCOME_FAILED ->
                new Result(
                        lacksResources ? DrillOutcome.READ : DrillOutcome.FAILED, result.getMessage(), Duration.ZERO);
            default ->
                throw new ActionFailure(StepCode.DRILL_FAILED, "the drill has no result: " + result.getMessage());
        };
    }

    private static final class Trial implements Experiment {
        private final ContextFactory contexts;
        private final Source backup;
        private final List<String> checked = new ArrayList<>();
        private final long begun = System.nanoTime();
        private Duration restore = Duration.ZERO;
        private Census expected = Census.parse("");
        private Optional<String> noLogin = Optional.empty();

        Trial(ContextFactory contexts, Source backup) {
            this.contexts = contexts;
            this.backup = backup;
        }

        @Override
        public void prepare(
                StageSequence stages,
                WorkerConnection outside,
                List<RunStep> hops,
                Scratch scratch,
                LimitWatch.Budget budget)
                throws RehearsalFailure, IOException, InterruptedException {
            stages.announce(Stage.DRILL.label(), 0, "fetch and unpack the backup");
            Path tree = Files.createDirectory(scratch.path().resolve("backup"));
            try {
                backup.unpack(tree);
            } catch (ActionFailure e) {
                throw RehearsalFailure.failed(e.code().name(), e.message()).causedBy(e);
            } catch (IOException e) {
                StepCode code = DiskSpace.isFull(e) ? StepCode.DISK_FULL : StepCode.COPY_FAILED;
                throw RehearsalFailure.failed(code.name(), String.valueOf(e.getMessage()))
                        .causedBy(e);
            }
            expected = BackupCensus.of(tree.resolve(ArchiveTrees.FILES));
            noLogin = TestAccount.whyNotIn(contexts.observation(), backup.madeAt());
            Path saved = Files.createDirectory(scratch.backup().resolve("saved"));
            for (Path archive : FileTrees.entries(tree.resolve(ArchiveTrees.ARCHIVES))) {
                for (Path entry : FileTrees.entries(archive)) {
                    Files.move(entry, saved.resolve(archive.relativize(entry)));
                }
            }
            contexts.user().give(saved);
            var unused = stages.run(outside, Stage.DRILL, hops.get(0), ms -> {});
        }

        @Override
        public void run(StageSequence stages, WorkerConnection inside, List<RunStep> hops)
                throws RehearsalFailure, InterruptedException {
            RunStep hop = hops.get(0);
            for (Stage stage : List.of(Stage.RESTORE, Stage.START, Stage.VERIFY)) {
                var unused = stages.run(inside, stage, hop, ms -> {});
            }
            restore = Duration.ofNanos(System.nanoTime() - begun);
            checked.add("was restored in a sandbox, where the product ran after " + Text.duration(restore));
            if (noLogin.isEmpty() && has(Stage.LOGIN)) {
                var unused = stages.run(inside, Stage.LOGIN, hop, ms -> {});
                checked.add("the test account logged in");
            } else {
                checked.add("no login was tested, because " + noLogin.orElse("the recipe has no such test"));
            }
            compare(Census.parse(
                    stages.run(inside, Stage.RECOUNT, hop, ms -> {}).getOrDefault(StageWorker.LISTING, "")));
        }

        private void compare(Census found) throws RehearsalFailure {
            if (!has(Stage.RECOUNT) || expected.items().isEmpty()) {
                checked.add("there is no census to compare");
                return;
            }
            List<String> losses = expected.stream()
                    .filter(item -> item.count().orElse(0) > 0)
                    .flatMap(item -> found.loss(item, false).map(loss -> item.name() + " " + loss).stream())
                    .toList();
            if (!losses.isEmpty()) {
                throw RehearsalFailure.failed(
                        StepCode.UNEXPECTED_OUTPUT.name(),
                        "data of the census before the backup is missing: " + ControlComparison.some(losses, 5, ", "));
            }
            List<String> declines = expected.stream()
                    .flatMap(item -> found.decline(item).stream())
                    .toList();
            checked.add(expected.items().size() + " counts were compared with the census before the backup"
                    + (declines.isEmpty()
                            ? ", and none is lower"
                            : ", and these are lower: " + ControlComparison.some(declines, 3, ", ")));
        }

        private boolean has(Stage stage) {
            return contexts.recipe().rehearsal().orElseThrow().stages().containsKey(stage);
        }
    }
}
