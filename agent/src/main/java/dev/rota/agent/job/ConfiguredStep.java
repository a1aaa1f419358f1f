package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.configuration.ConfigurationSteps;
import dev.rota.agent.action.observe.StopChecks;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.step.JobState;
import dev.rota.agent.step.Outcome;
import dev.rota.agent.step.StepMeasurements;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Runs a step's actions between the checks of the product's configuration. */
record ConfiguredStep(
        ConfigurationSteps configuration,
        JobDirectory directory,
        RunStep order,
        StepContext context,
        ActionDispatcher actions,
        JobReporter reporter) {
    JobState.Finished run(Phase phase, JobRunner runner) throws IOException, InterruptedException {
        Map<String, String> facts = new TreeMap<>();
        Path restored = directory.path().resolve("restored");
        DurableFiles.readText(restored)
                .orElse("")
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(fact -> facts.put(fact[0], fact[1]));
        StepMeasurements ledger = StepMeasurements.begin(context.clock().instant());
        Verdict verdict;
        try {
            if (directory.progress().isEmpty()) {
                configuration.before(order, phase, context, facts);
                if (!facts.isEmpty()) {
                    DurableFiles.write(
                            restored,
                            facts.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n")));
                }
            }
            JobState.Finished end = starter(phase).orElse(runner).run();
            verdict = end.verdict();
            ledger = end.ledger();
            if (verdict.outcome() == Outcome.DONE) {
                configuration.after(order, phase, context, facts);
            } else {
                verdict = new Verdict(
                        verdict.outcome(),
                        verdict.code(),
                        verdict.message() + configuration.suspicion(order, phase, context),
                        verdict.failedAction(),
                        verdict.output());
            }
        } catch (ActionFailure e) {
            verdict = Verdict.failed(e.code(), e.message(), "check the configuration", "");
        }
        return new JobState.Finished(verdict, ledger.withWork(0, facts));
    }

    /** A product that exited when it reloaded the rejected files must be started with the restored ones. */
    private Optional<JobRunner> starter(Phase phase) throws IOException, InterruptedException {
        Optional<PhaseSpec> start = context.recipe().phase(Phase.START, true);
        JobDirectory own = new JobDirectory(directory.path().resolve("start"));
        if (phase != Phase.RELOAD || !order.getLastGood() || order.getModules() || start.isEmpty()) {
            return Optional.empty();
        } else if (!own.exists()
                && directory.progress().isEmpty()
                && StopChecks.notStopped(context).equals(Optional.of(""))) {
            own.create(order);
        }
        return own.exists()
                ? Optional.of(new JobRunner(
                        own, start.get(), context, actions, start.get().within(), reporter, false))
                : Optional.empty();
    }
}
