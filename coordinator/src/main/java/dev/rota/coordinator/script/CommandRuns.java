package dev.rota.coordinator.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The commands of a run that still matter: those of the current step, and all that have an undo.
 *
 * @param all in the order of their first start
 * @param started how many executions there have been, undo commands included
 */
public record CommandRuns(List<CommandRun> all, int started) {

    public static final CommandRuns NONE = new CommandRuns(List.of(), 0);

    public CommandRuns {
        all = List.copyOf(all);
    }

    /** The execution in progress. A run has at most one. */
    public Optional<CommandRun> executing() {
        return all.stream().filter(CommandRun::executes).findFirst();
    }

    /** The command to undo next: the newest one. */
    public Optional<CommandRun> nextUndo() {
        return all.stream().filter(CommandRun::awaitsUndo).reduce((earlier, later) -> later);
    }

    /** Whether nothing executes, and every undo has been tried. */
    public boolean settled() {
        return executing().isEmpty() && nextUndo().isEmpty();
    }

    public List<CommandRun> in(CommandRun.State state) {
        return all.stream().filter(command -> command.state() == state).toList();
    }

    /** Whether the step's command has succeeded on that host, and has not been undone since. */
    public boolean done(int step, Task.Command task, String node) {
        return all.stream().anyMatch(c -> c.isOf(step, task, node) && c.state() == CommandRun.State.DONE);
    }

    CommandRuns with(CommandRun changed) {
        List<CommandRun> next = new ArrayList<>(all);
        next.replaceAll(c -> c.isOf(changed.step(), changed.task(), changed.node()) ? changed : c);
        if (!next.contains(changed)) {
            next.add(changed);
        }
        return new CommandRuns(next, Math.max(started, changed.number()));
    }

    /** Moves all commands from one state to another. */
    CommandRuns moved(CommandRun.State from, CommandRun.State to) {
        return new CommandRuns(
                all.stream().map(c -> c.state() == from ? c.with(to, "") : c).toList(), started);
    }

    /** Forgets the commands of a finished step that have no undo. */
    CommandRuns finished(int step) {
        return new CommandRuns(
                all.stream().filter(c -> c.step() != step || c.task().hasUndo()).toList(), started);
    }
}
