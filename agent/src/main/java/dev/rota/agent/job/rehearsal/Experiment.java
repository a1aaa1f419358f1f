package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.job.ContextFactory;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.util.List;

/** What a run does before its sandbox exists, and inside it. */
interface Experiment {
    /** Makes the copy. */
    void prepare(
            StageSequence stages,
            WorkerConnection outside,
            List<RunStep> hops,
            Scratch scratch,
            LimitWatch.Budget budget)
            throws RehearsalFailure, IOException, InterruptedException;

    void run(StageSequence stages, WorkerConnection inside, List<RunStep> hops)
            throws RehearsalFailure, InterruptedException;

    /** Upgrades a fresh copy of production. */
    record Upgrade(ContextFactory contexts, ArtifactSource source) implements Experiment {
        @Override
        public void prepare(
                StageSequence stages,
                WorkerConnection outside,
                List<RunStep> hops,
                Scratch scratch,
                LimitWatch.Budget budget)
                throws RehearsalFailure, IOException, InterruptedException {
            for (RunStep hop : hops) {
                stages.announce(Stage.STAGE.label(), hop.getId().getAttempt(), "fetch artifact");
                try {
                    new HopPreparation(scratch, contexts).fetch(hop, source, budget);
                } catch (ActionFailure e) {
                    throw RehearsalFailure.failed(e.code().name(), e.message()).causedBy(e);
                }
            }
            stages.copy(outside, hops);
        }

        @Override
        public void run(StageSequence stages, WorkerConnection inside, List<RunStep> hops)
                throws RehearsalFailure, InterruptedException {
            Recipe recipe = contexts.recipe();
            stages.upgrade(
                    inside,
                    hops,
                    recipe.clustering().dataShared() || recipe.phases().containsKey(Phase.JOIN));
        }
    }
}
