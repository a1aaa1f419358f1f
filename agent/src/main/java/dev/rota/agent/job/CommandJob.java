package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.api.AbortMark;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.JobCommandRunner;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.step.JobState;
import dev.rota.agent.step.StepMeasurements;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.internal.CommandDefinition;
import dev.rota.internal.ProcessTable;
import dev.rota.wire.agent.v1.CommandOrder;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs or resumes a step that names a command of the agent's configuration. Unlike a recipe's action, such a command is not taken to be
 * idempotent: if its outcome is lost, it is repeated only if the configuration allows that.
 */
record CommandJob(
        JobDirectory directory,
        RunStep order,
        ContextFactory contexts,
        ActionDispatcher actions,
        JobReporter reporter) {

    /** The values reach a command that may run as root, so they must be harmless even where it fails to quote them. */
    private static final Pattern VALUE = Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]{0,99})?");

    /** The reason to refuse the request, if any. */
    static Optional<Verdict> refusal(RunStep order, Map<String, CommandDefinition> commands) {
        CommandOrder command = order.getCommand();
        if (!Stream.of(command.getName(), command.getCluster(), command.getRun(), command.getOutcome())
                .allMatch(VALUE.asMatchPredicate())) {
            return Optional.of(Verdict.refused(
                    StepCode.BAD_REQUEST, "the command's name or one of its values is not a plain name"));
        }
        return commands.containsKey(command.getName())
                ? Optional.empty()
                : Optional.of(Verdict.refused(
                        StepCode.NO_PHASE, "the agent's configuration has no command '" + command.getName() + "'"));
    }

    JobState.Finished run(Phase phase, Map<String, CommandDefinition> commands)
            throws IOException, InterruptedException {
        Optional<JobState.Working> saved =
                directory.progress().filter(JobState.Working.class::isInstance).map(JobState.Working.class::cast);
        StepMeasurements ledger = saved.map(JobState::ledger).orElseGet(() -> StepMeasurements.begin(now()));
        CommandDefinition command = commands.get(name());
        if (command == null) {
            return lost("it was removed from the configuration while the agent restarted", ledger);
        }
        boolean lost = saved.isPresent()
                && !JobCommandRunner.canResume(
                        task(saved.get(), command), saved.get().bootId().equals(ProcessTable.bootId()));
        if (lost && !command.repeatable()) {
            return lost("it was interrupted, for example by a reboot", ledger);
        }
        if (saved.isPresent() && !lost) {
            return await(saved.get(), phase, command);
        }
        Optional<JobState.Finished> notStopped = ensureStopped(phase, command);
        if (notStopped.isPresent()) {
            return notStopped.get();
        }
        int round = saved.map(earlier -> earlier.round() + 1).orElse(0);
        JobState.Working working = new JobState.Working(0, round, now(), ProcessTable.bootId(), ledger);
        try {
            directory.save(working);
        } catch (IOException e) {
            if (saved.isPresent() || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            String message = "command " + name() + " was not started: the agent cannot write its job directory: "
                    + e.getMessage();
            return new JobState.Finished(Verdict.failed(StepCode.NOT_STARTED, message, name(), ""), ledger);
        }
        return await(working, phase, command);
    }

    private Optional<JobState.Finished> ensureStopped(Phase phase, CommandDefinition command)
            throws IOException, InterruptedException {
        if (phase != Phase.WHILE_STOPPED) {
            return Optional.empty();
        }
        PhaseSpec spec = new PhaseSpec(
                phase, PhaseSpec.On.SELF, false, false, command.timeout(), Optional.empty(), List.of(), List.of());
        return StoppedNodeGuard.ensure(directory, order, spec, contexts.step(order), actions, reporter);
    }

    private JobState.Finished await(JobState.Working working, Phase phase, CommandDefinition command)
            throws IOException, InterruptedException {
        reporter.begin(0, 1, name());
        Optional<String> input = Optional.of(order.getCommand().getInput()).filter(text -> !text.isEmpty());
        CommandLine line =
                new CommandLine(command.run(), environment(phase), Optional.empty(), input, RunAs.user(command.user()));
        // A turn starts the product afterwards, so its command must not be left half done.
        BooleanSupplier aborted = () -> phase == Phase.RUN && new AbortMark(directory.path()).isSet();
        try {
            JobCommandRunner.Ended ended = JobCommandRunner.run(line, task(working, command), aborted);
            String cause =
                    FailureLine.of(ended.output()).map(last -> ": " + last).orElse("");
            Verdict verdict = ended.exit() == 0
                    ? Verdict.done(ended.output())
                    : Verdict.failed(
                            StepCode.EXIT_STATUS,
                            "command " + name() + " exited with " + ended.exit() + cause,
                            name(),
                            ended.output());
            return new JobState.Finished(verdict, working.ledger().withWork(ended.spentMs(), Map.of()));
        } catch (ActionFailure e) {
            return new JobState.Finished(
                    Verdict.failed(e.code(), "command " + name() + ": " + e.message(), name(), e.output()),
                    working.ledger());
        } finally {
            reporter.flush();
        }
    }

    /** The coordinator stops waiting at its own limit, which is the shorter one if the configuration has changed since planning. */
    private ActionTask task(JobState.Working working, CommandDefinition command) {
        Deadline deadline = new Deadline(working.since().plus(command.timeout()), contexts.clock());
        if (order.getTimeoutMs() != 0) {
            deadline = deadline.orEarlier(
                    working.ledger().startedAt().plusMillis(Integer.toUnsignedLong(order.getTimeoutMs())));
        }
        return new ActionTask(contexts.observation(), directory.action(0, working.round()), deadline, reporter::output);
    }

    private Map<String, String> environment(Phase phase) {
        CommandOrder command = order.getCommand();
        return Map.of(
                "ROTA_RUN", command.getRun(),
                "ROTA_CLUSTER", command.getCluster(),
                "ROTA_NODE", contexts.node(),
                "ROTA_ROLLOUT", phase == Phase.RUN ? "" : order.getId().getRolloutId(),
                "ROTA_OUTCOME", command.getOutcome());
    }

    private JobState.Finished lost(String why, StepMeasurements ledger) {
        String message = "the outcome of command " + name() + " is unknown: " + why;
        return new JobState.Finished(Verdict.failed(StepCode.COMMAND_LOST, message, name(), ""), ledger);
    }

    private String name() {
        return order.getCommand().getName();
    }

    private Instant now() {
        return contexts.clock().instant();
    }
}
