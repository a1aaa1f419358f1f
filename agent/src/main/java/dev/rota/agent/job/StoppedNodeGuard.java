package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.ConditionEvaluator;
import dev.rota.agent.exec.HostBoot;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.step.JobState;
import dev.rota.agent.step.Outcome;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.internal.ProcessTable;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that the product is stopped before a step that requires it. A reboot or an operator may have started it since
 * the stop phase.
 */
final class StoppedNodeGuard {
    private static final Logger LOG = LoggerFactory.getLogger(StoppedNodeGuard.class);
    private static final Set<Phase> NEED_ONE =
            EnumSet.of(Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.WHILE_STOPPED);

    private StoppedNodeGuard() {}

    /** The actions that stop the node, if the phase needs it stopped and the recipe has conditions that confirm the stop. */
    private static Optional<PhaseSpec> before(Recipe recipe, PhaseSpec phase, boolean back, boolean stoppedBackup) {
        boolean needsOne = NEED_ONE.contains(phase.phase()) || (phase.phase() == Phase.BACKUP && stoppedBackup);
        return needsOne && phase.on() == PhaseSpec.On.SELF
                ? recipe.phase(Phase.STOP, back).filter(stop -> !proof(stop).isEmpty())
                : Optional.empty();
    }

    /** The stop conditions, without those that need a running product. */
    private static List<Condition> proof(PhaseSpec stop) {
        return stop.actions().stream()
                .flatMap(a -> a.until().stream())
                .filter(c -> !(c instanceof Condition.MemberListed || c instanceof Condition.VersionRuns))
                .toList();
    }

    /** Combines the stop actions and the phase into one phase, for display. */
    static PhaseSpec shown(Recipe recipe, PhaseSpec phase, boolean back) {
        return before(recipe, phase, back, false)
                .map(stop -> phase.with(Stream.concat(stop.actions().stream(), phase.actions().stream())
                        .toList()))
                .orElse(phase);
    }

    /**
     * Stops the node again if it is running and the step needs it stopped.
     *
     * @return the failure if the node is still running; empty if the step can proceed
     */
    static Optional<JobState.Finished> ensure(
            JobDirectory step,
            RunStep order,
            PhaseSpec phase,
            StepContext context,
            ActionDispatcher actions,
            JobReporter reporter)
            throws IOException, InterruptedException {
        boolean stoppedBackup = Values.STOPPED_BACKUP.equals(order.getValuesOrDefault(Values.HOP_BACKUP, ""));
        Optional<PhaseSpec> found = before(context.recipe(), phase, order.getBack(), stoppedBackup);
        if (order.getModules() || order.getUndo() || found.isEmpty() || mayBeAtWork(step)) {
            return Optional.empty();
        }
        new HostBoot().awaitEnd();
        PhaseSpec stop = found.get();
        Deadline look = new Deadline(context.clock().instant().plus(stop.within()), context.clock());
        if (new ConditionEvaluator(context)
                .missing(
                        proof(stop.with(stop.actions().stream()
                                .filter(context.values()::applies)
                                .toList())),
                        look)
                .isEmpty()) {
            return Optional.empty();
        }
        LOG.warn(
                "{} is running although it was stopped; stopping it again",
                order.getId().getNode());
        JobDirectory own = new JobDirectory(step.path().resolve("stop"));
        FileTrees.delete(own.path()); // Replaces the record of an earlier attempt. Stopping a node twice is harmless.
        own.create(order);
        JobState.Finished end = new JobRunner(own, stop, context, actions, stop.within(), reporter, false).run();
        return Optional.of(end).filter(e -> e.verdict().outcome() != Outcome.DONE);
    }

    /** The step's own command outlives the agent, and must be resumed rather than abandoned. */
    private static boolean mayBeAtWork(JobDirectory step) throws IOException {
        return step.progress()
                .filter(state ->
                        state instanceof JobState.Working w && w.bootId().equals(ProcessTable.bootId()))
                .isPresent();
    }
}
