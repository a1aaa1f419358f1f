package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.protocol.RolloutNumbers;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CommandProcess;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.rollout.turn.Waits;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.coordinator.runtime.loop.Watchers;
import dev.rota.coordinator.runtime.monitoring.LoopChecks;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.CommandRun.State;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.StepTable;
import dev.rota.coordinator.script.Task;
import dev.rota.wire.agent.v1.CommandOrder;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.EndWait;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.HostCommand;
import dev.rota.wire.agent.v1.ResultAck;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of scripts on the leader and on agents. An execution is committed first, and only the leader that proposed it starts
 * it, once. Any leader may then receive its result from an agent. Confined to the event loop, except where noted.
 */
public final class CommandExecutor {

    /** The node name under which the leader's own commands are logged. */
    private static final String LEADER = "coordinator";

    private static final String JOB_PREFIX = "_run.";

    /** Half of a step's log, which leaves room for the end of the output. */
    private static final long MAX_STREAMED = 1 << 19;

    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final AgentLinks links;
    private final LoopChecks checks;
    private final StepLogs logs;
    private final Replica replica;
    private final Watchers watchers;
    private final Clock clock;

    /** The latest execution of each run that this coordinator has proposed. */
    private final Map<String, Claim> claims = new HashMap<>();

    /** The results that have arrived and are not committed yet, by run. */
    private final Map<String, CommandRun> results = new HashMap<>();

    /** How many characters the command of each run has sent while it was running. */
    private final Map<String, Long> streamed = new ConcurrentHashMap<>();

    /** Each agent's latest connection. */
    private final Map<String, Connection> connections = new ConcurrentHashMap<>();

    private Duration leadsSince = Duration.ZERO;

    /** Compared by identity. */
    private static final class Connection {
        private final List<StepId> openJobs;

        Connection(Hello hello) {
            openJobs = hello.getOpenStepsList();
        }
    }

    private static final class Claim {
        private final CommandRun execution;
        private boolean started;
        private @Nullable Connection sentOn;

        Claim(CommandRun execution) {
            this.execution = execution;
        }
    }

    public CommandExecutor(
            ClusterConfig config,
            AgentRegistry agents,
            AgentLinks links,
            LoopChecks checks,
            StepLogs logs,
            Replica replica,
            Watchers watchers,
            Clock clock) {
        this.config = config;
        this.agents = agents;
        this.links = links;
        this.checks = checks;
        this.logs = logs;
        this.replica = replica;
        this.watchers = watchers;
        this.clock = clock;
    }

    /** Whether the job is a script's command, and not a step of a rollout. */
    public static boolean owns(StepId job) {
        return job.getPhase().equals(Phase.RUN.label());
    }

    /**
     * Prepares an execution in the state {@code RUNNING} or {@code UNDOING}. It starts once it is committed and {@linkplain #follow followed}.
     *
     * @throws Refusal if the host is not connected or lacks the command; a command is also refused if the host lacks its undo
     */
    CommandRun claim(Run run, int step, Task.Command task, String node, State state) throws Refusal {
        Duration limit = timeLimit(node, state == State.UNDOING ? task.undo() : task.command());
        if (task.hasUndo()) {
            var unused = timeLimit(node, task.undo());
        }
        Instant now = clock.now();
        CommandRun execution =
                new CommandRun(step, task, node, state, run.commands().started() + 1, now, now.plus(limit), "");
        claims.put(run.id(), new Claim(execution));
        streamed.remove(run.id());
        return execution;
    }

    private Duration timeLimit(String node, String name) throws Refusal {
        if (node.isEmpty()) {
            return ScriptChecks.command(config, name).timeout();
        }
        LiveNode agent = agents.node(node);
        if (!agent.connected()) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    RefusalCode.NODE_SILENT,
                    "command " + name + " was not started, because the agent is not connected");
        }
        return Duration.ofMillis(agent.command(name)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.NO_COMMAND,
                        "the agent's configuration has no command '" + name + "'"))
                .getTimeoutMs());
    }

    /**
     * Starts a committed execution if this coordinator has proposed it, and ends one that is aborted. Returns its next state once there is
     * one, which may be a repetition.
     */
    Optional<CommandRun> follow(Run run, CommandRun execution) {
        Optional<Claim> claim = ownClaim(run, execution);
        Optional<CommandRun> result = known(run, execution);
        if (result.isEmpty() && claim.isPresent() && !claim.get().started) {
            return start(run, claim.get());
        }
        return execution.node().isEmpty()
                ? followHere(run, execution, claim.isPresent())
                : result.or(() -> followAgent(run, execution, claim));
    }

    private Optional<Claim> ownClaim(Run run, CommandRun execution) {
        return Optional.ofNullable(claims.get(run.id())).filter(own -> own.execution.sameExecution(execution));
    }

    private Optional<CommandRun> known(Run run, CommandRun execution) {
        return Optional.ofNullable(results.get(run.id())).filter(execution::sameExecution);
    }

    /** No repetition, undo or later step may overlap with a process that may still be running. */
    private Optional<CommandRun> followHere(Run run, CommandRun execution, boolean own) {
        boolean aborted = run.abortedCommand().isPresent();
        if (own && !aborted) {
            return known(run, execution);
        }
        Optional<CommandProcess> process = checks.process(processName(run, execution));
        boolean inTime = clock.now().isBefore(execution.deadline());
        boolean cannotBeEnded = overdue(execution) && heardAgents();
        if (process.filter(CommandProcess::runs).isPresent() && !cannotBeEnded) {
            if (aborted) {
                received(run, execution, State.FAILED, "command " + execution.command() + ": it was aborted");
            }
            if (aborted || !inTime) {
                process.get().end();
            }
            return reach(execution, "");
        }
        if (own || known(run, execution).isPresent()) {
            return known(run, execution);
        }
        if (process.isPresent()) {
            return Optional.of(lost(run, execution, "the coordinator restarted while it ran"));
        }
        return inTime
                ? reach(execution, "an earlier leader has started it")
                : Optional.of(lost(run, execution, "the leader changed while it ran"));
    }

    /** Ends the aborted commands that this host has started as an earlier leader. Call it periodically on every coordinator. */
    public void endAborted() {
        if (replica.leader()) {
            return;
        }
        for (Run run : replica.state().runs().active()) {
            run.abortedCommand()
                    .flatMap(execution -> checks.process(processName(run, execution)))
                    .ifPresent(CommandProcess::end);
        }
    }

    private Optional<CommandRun> followAgent(Run run, CommandRun execution, Optional<Claim> claim) {
        Connection connection = connections.get(execution.node());
        if (connection == null || !agents.node(execution.node()).connected()) {
            if (!heardAgents()) {
                return Optional.empty();
            }
            return overdue(execution)
                    ? Optional.of(unknown(run, execution, "the agent is not connected"))
                    : reach(execution, "the agent is not connected");
        }
        boolean agentHasIt = connection.openJobs.contains(job(run, execution))
                || claim.filter(own -> connection.equals(own.sentOn)).isPresent();
        if (!agentHasIt) {
            return Optional.of(lost(run, execution, "the agent has no record of it"));
        }
        if (run.abortedCommand().isPresent()) {
            links.send(
                    execution.node(),
                    CoordinatorMessage.newBuilder()
                            .setEndWait(EndWait.newBuilder()
                                    .setId(job(run, execution))
                                    .setTerm(replica.leadsTerm()))
                            .build());
        }
        return overdue(execution) && heardAgents()
                ? Optional.of(unknown(run, execution, "the agent has not reported its result"))
                : reach(execution, "");
    }

    private boolean overdue(CommandRun execution) {
        return clock.now().isAfter(execution.deadline().plus(Waits.ANSWER_GRACE));
    }

    /** Records why the execution is out of reach, or with an empty text that it is not, unless that is recorded already. */
    private static Optional<CommandRun> reach(CommandRun execution, String obstacle) {
        return Optional.of(execution.with(execution.state(), obstacle)).filter(changed -> !changed.equals(execution));
    }

    /** A new leader gives the agents time to deliver the results that they have kept. */
    private boolean heardAgents() {
        return clock.passed().compareTo(leadsSince.plus(Waits.ANSWER_GRACE)) > 0;
    }

    /** Call it when the leadership has changed. */
    public void leadershipChanged() {
        leadsSince = clock.passed();
    }

    private Optional<CommandRun> start(Run run, Claim claim) {
        CommandRun execution = claim.execution;
        Duration left = Duration.between(clock.now(), execution.deadline());
        if (run.abortedCommand().isPresent()) {
            return Optional.of(ended(
                    run,
                    execution.ended(
                            State.FAILED, "command " + execution.command() + ": it was aborted before it started")));
        }
        if (left.toMillis() <= 0) {
            return Optional.of(ended(
                    run,
                    execution.ended(
                            State.FAILED,
                            "command " + execution.command() + " could not be started within its time limit")));
        }
        if (execution.node().isEmpty()) {
            claim.started = true;
            runHere(run, execution, left);
        } else {
            claim.sentOn = connections.get(execution.node());
            claim.started = links.send(execution.node(), order(run, execution, left));
        }
        if (claim.started) {
            log(run, execution, execution.command() + " started\n");
        }
        return Optional.empty();
    }

    private void runHere(Run run, CommandRun execution, Duration limit) {
        Map<String, String> environment = Map.of(
                "ROTA_RUN", run.id(),
                "ROTA_CLUSTER", String.join(" ", run.script().clusters()),
                "ROTA_NODE", "",
                "ROTA_OUTCOME", outcome(run, execution));
        try {
            Check.Run check = new Check.Run(
                    ScriptChecks.command(config, execution.command()).run().command(),
                    environment,
                    input(run, execution),
                    processName(run, execution));
            checks.ask(check, limit, answer -> {
                if (!answer.output().isBlank()) {
                    log(run, execution, answer.output().stripTrailing() + "\n");
                }
                if (ownClaim(run, execution).isEmpty()) {
                    // The run has moved on, and may be waiting for the result of another execution.
                    return;
                }
                received(
                        run,
                        execution,
                        answer.ok() ? State.DONE : State.FAILED,
                        answer.ok() ? "" : "command " + execution.command() + ": " + answer.said());
            });
        } catch (Refusal no) {
            received(run, execution, State.FAILED, String.valueOf(no.getMessage()));
        }
    }

    private CoordinatorMessage order(Run run, CommandRun execution, Duration limit) {
        return CoordinatorMessage.newBuilder()
                .setRunStep(RunStep.newBuilder()
                        .setId(job(run, execution))
                        .setToken(token(execution))
                        .setTerm(replica.leadsTerm())
                        .setTimeoutMs(Math.toIntExact(limit.toMillis()))
                        .setCommand(CommandOrder.newBuilder()
                                .setName(execution.command())
                                .setCluster(execution.task().cluster())
                                .setRun(run.id())
                                .setOutcome(outcome(run, execution))
                                .setInput(input(run, execution))))
                .build();
    }

    private static String outcome(Run run, CommandRun execution) {
        return underFinally(run, execution) ? run.outcome() : "";
    }

    private static String input(Run run, CommandRun execution) {
        return underFinally(run, execution) ? StepTable.of(run) : "";
    }

    private static boolean underFinally(Run run, CommandRun execution) {
        return execution.step() > run.script().steps().size();
    }

    /** No cluster's name begins with an underscore. The time keeps the jobs of a restored coordinator apart from those that it has lost. */
    private static StepId job(Run run, CommandRun execution) {
        return StepId.newBuilder()
                .setRolloutId(JOB_PREFIX + run.startedAt().getEpochSecond() + "." + RolloutNumbers.of(run.id()) + "."
                        + execution.number())
                .setNode(execution.node())
                .setPhase(Phase.RUN.label())
                .setAttempt(1)
                .build();
    }

    /** A restored coordinator may use a job's id again, but not with its token. */
    private static String processName(Run run, CommandRun execution) {
        return job(run, execution).getRolloutId() + "." + token(execution);
    }

    private static String token(CommandRun execution) {
        return "run-" + execution.since().toEpochMilli();
    }

    private CommandRun lost(Run run, CommandRun execution, String why) {
        if (!repeatable(execution) || run.abortedCommand().isPresent()) {
            return unknown(run, execution, why);
        }
        try {
            return claim(run, execution.step(), execution.task(), execution.node(), execution.state());
        } catch (Refusal no) {
            return unknown(run, execution, why + ", and " + no.getMessage());
        }
    }

    private boolean repeatable(CommandRun execution) {
        return execution.node().isEmpty()
                ? Optional.ofNullable(config.commands().get(execution.command()))
                        .filter(NamedCommand::repeatable)
                        .isPresent()
                : agents.node(execution.node())
                        .command(execution.command())
                        .filter(HostCommand::getRepeatable)
                        .isPresent();
    }

    private CommandRun unknown(Run run, CommandRun execution, String why) {
        return ended(run, execution.unknown(why));
    }

    private CommandRun ended(Run run, CommandRun ended) {
        results.put(run.id(), ended);
        log(run, ended, (ended.detail().isEmpty() ? ended.command() + " done" : ended.detail()) + "\n");
        return ended;
    }

    private void received(Run run, CommandRun execution, State outcome, String why) {
        if (known(run, execution).isEmpty()) {
            var unused = ended(run, execution.ended(outcome, why));
        }
    }

    private void log(Run run, CommandRun execution, String text) {
        String host = execution.node().isEmpty() ? LEADER : execution.node();
        logs.append(new StepKey(run.id(), host, Phase.RUN, execution.number()), clock.now(), text);
        watchers.changed(run.id());
    }

    /** Records an agent's new connection. Thread-safe; call it before the agent counts as connected. */
    public void greeted(String node, Hello hello) {
        connections.put(node, new Connection(hello));
    }

    /** Stores the output of a running command. Thread-safe. */
    public void progress(String node, StepProgress progress) {
        if (!progress.getOutput().isEmpty()) {
            awaiting(replica.state(), node, progress.getId())
                    .filter(run ->
                            streamed.merge(run.id(), (long) progress.getOutput().length(), Long::sum) <= MAX_STREAMED)
                    .ifPresent(run -> log(run, run.commands().executing().orElseThrow(), progress.getOutput()));
        }
    }

    /** Takes an agent's result. The agent repeats it until it is acknowledged, which happens once no run waits for it any more. */
    public void result(String node, StepResult result) {
        if (!replica.leader() || result.getCode().equals(StepCode.STALE_TERM.name())) {
            return;
        }
        Optional<Run> run = awaiting(replica.state(), node, result.getId());
        if (run.isEmpty()) {
            links.send(
                    node,
                    CoordinatorMessage.newBuilder()
                            .setResultAck(ResultAck.newBuilder().setId(result.getId()))
                            .build());
            return;
        }
        CommandRun execution = run.get().commands().executing().orElseThrow();
        Long sent = streamed.remove(run.get().id());
        if (sent != null && sent > MAX_STREAMED) {
            log(run.get(), execution, "\n[the rest is omitted, except for its end]\n" + result.getOutputTail());
        }
        boolean brokeOff = result.getCode().equals(StepCode.IO_ERROR.name())
                && result.getOutcome() != StepOutcome.STEP_OUTCOME_REFUSED;
        boolean unknown = result.getCode().equals(StepCode.COMMAND_LOST.name())
                || result.getCode().equals(StepCode.STEP_CONFLICT.name())
                || brokeOff
                || !result.getToken().equals(token(execution));
        if (result.getOutcome() == StepOutcome.STEP_OUTCOME_DONE && !unknown) {
            received(run.get(), execution, State.DONE, "");
        } else {
            String why = result.getMessage().isEmpty()
                    ? "the agent has run another command under this job's id"
                    : result.getMessage();
            received(run.get(), execution, unknown ? State.UNKNOWN : State.FAILED, why);
        }
    }

    private static Optional<Run> awaiting(CoordinatorState state, String node, StepId job) {
        return state.runs().active().stream()
                .filter(run -> run.commands()
                        .executing()
                        .filter(e -> e.node().equals(node) && job(run, e).equals(job))
                        .isPresent())
                .findFirst();
    }

    /** Forgets the runs that need nothing more. */
    void retain(Set<String> active) {
        claims.keySet().retainAll(active);
        results.keySet().retainAll(active);
        streamed.keySet().retainAll(active);
    }
}
