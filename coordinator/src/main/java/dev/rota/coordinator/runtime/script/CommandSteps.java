package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.CommandRun.State;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.Task;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the next command of a run: one of its current step, an undo, or the repetition of an undone one. Confined to the event loop. */
public final class CommandSteps {

    private final StateReader state;
    private final ClusterConfig config;
    private final PlanPreconditions preconditions;
    private final CommandExecutor executor;
    private final Clock clock;

    public CommandSteps(
            StateReader state,
            ClusterConfig config,
            PlanPreconditions preconditions,
            CommandExecutor executor,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.preconditions = preconditions;
        this.executor = executor;
        this.clock = clock;
    }

    /** The hosts of a command in the order of their turns; the leader is the empty name. */
    static List<String> hosts(ClusterConfig config, Task.Command task) throws Refusal {
        if (!task.onNodes()) {
            return List.of("");
        }
        List<String> nodes = config.cluster(task.cluster()).nodeNames();
        Optional<String> stranger = Stream.concat(
                        task.selection().only().stream(), task.selection().excluded().stream())
                .filter(node -> !nodes.contains(node))
                .findFirst();
        if (stranger.isPresent()) {
            throw new Refusal(
                    Refusal.Kind.NOT_FOUND,
                    RefusalCode.NO_NODE,
                    "cluster " + task.cluster() + " has no node '" + stranger.get() + "'");
        }
        List<String> selected =
                nodes.stream().filter(task.selection()::includes).toList();
        if (selected.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.SELECTION,
                    "no node of cluster " + task.cluster() + " is selected");
        }
        return selected;
    }

    /** The next host that has to run the current step's command; empty once all have. */
    Optional<String> nextHost(Run run, Task.Command task) throws Refusal {
        return hosts(config, task).stream()
                .filter(host -> !run.commands().done(run.number(), task, host))
                .findFirst();
    }

    RunEvent start(Run run, Task.Command task, String host) throws Refusal {
        if (task.onNodes()) {
            new ApprovalPolicy(state, config).checkCommand(task.cluster());
            if (!run.cleansUp()) {
                preconditions.notAtWork(task.cluster(), run);
            }
        }
        try {
            return changed(executor.claim(run, run.number(), task, host, State.RUNNING));
        } catch (Refusal no) {
            throw host.isEmpty() ? no : no.reworded("on " + host + ", " + no.getMessage());
        }
    }

    /** Starts the undo of a command, or repeats one that was undone. */
    RunEvent restart(Run run, CommandRun command, State state) throws Refusal {
        return changed(executor.claim(run, command.step(), command.task(), command.node(), state));
    }

    /** Records that {@link #restart} has been refused for good. */
    RunEvent unstarted(CommandRun command, State state, Refusal no) {
        return changed(new CommandRun(
                        command.step(),
                        command.task(),
                        command.node(),
                        state,
                        command.number(),
                        clock.now(),
                        clock.now(),
                        "")
                .ended(State.FAILED, String.valueOf(no.getMessage())));
    }

    /** The event that ends or repeats the execution in progress, once there is one. */
    Optional<RunEvent> follow(Run run, CommandRun execution) {
        return executor.follow(run, execution).map(this::changed);
    }

    void retain(Set<String> activeRuns) {
        executor.retain(activeRuns);
    }

    private RunEvent changed(CommandRun command) {
        return new RunEvent.CommandChanged(command, clock.now());
    }
}
