package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.job.store.ScriptFiles;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.agent.step.JobState;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.recipe.Recipe;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** Runs the stages of a rehearsal like steps, but without resuming them. */
public final class StageRunner {
    private final ActionDispatcher actions = new ActionDispatcher();

    /** Runs a stage in a new job directory, and returns its result with the facts that its commands printed. */
    public StepResult run(PhaseSpec stage, StepContext context, Path directory, Consumer<StepProgress> progress)
            throws IOException, InterruptedException {
        JobId id = new JobId("rehearsal", "copy", stage.phase(), 1);
        JobDirectory job = new JobDirectory(directory);
        job.create(RunStep.newBuilder().setId(id.wire()).build());
        JobListener listener = new JobListener() {
            @Override
            public void ended(StepResult result) {}

            @Override
            public void progress(StepProgress step) {
                progress.accept(step);
            }
        };
        JobReporter reporter = new JobReporter(id, listener, KnownSecrets::redactor);
        JobState.Finished end = new JobRunner(job, stage, context, actions, stage.within(), reporter, true).run();
        return StepResults.of(id.wire(), "", end, context.clock().instant());
    }

    /** Writes a recipe's scripts below a data directory, and returns the values that name them. */
    public static Map<String, String> writeScripts(Recipe recipe, DataLayout places) throws IOException {
        ScriptFiles.write(recipe, places.scripts(recipe.digest()));
        return ScriptFiles.values(recipe, places);
    }
}
