package dev.rota.coordinator.script;

import java.time.Instant;

/**
 * What has become of one step's command on one host. It is committed before the command or its undo starts.
 *
 * @param step the step's number, counted from 1
 * @param node empty for the leader
 * @param number tells the executions of a run apart; that of the last one
 * @param deadline when that execution has ended at the latest
 * @param detail why it has failed, or why its outcome is unknown; while it executes, why it is {@linkplain #outOfReach out of reach}
 */
public record CommandRun(
        int step,
        Task.Command task,
        String node,
        State state,
        int number,
        Instant since,
        Instant deadline,
        String detail) {

    /** The names are stored in the journal. */
    public enum State {
        RUNNING,
        DONE,
        /** It may have taken effect in part. */
        FAILED,
        UNKNOWN,
        UNDOING,
        UNDONE,
        /** The undo has failed, or its outcome is unknown. */
        UNDO_FAILED
    }

    public boolean executes() {
        return state == State.RUNNING || state == State.UNDOING;
    }

    /** Whether it may still run on a host that the leader can neither ask about it nor tell to end it. */
    public boolean outOfReach() {
        return executes() && !detail.isEmpty();
    }

    /** Whether both describe one start of a command or an undo. */
    public boolean sameExecution(CommandRun other) {
        return number == other.number && since.equals(other.since);
    }

    /** The execution after an end of which nobody knows the outcome. */
    public CommandRun unknown(String why) {
        return ended(State.UNKNOWN, "the outcome of command " + command() + " is unknown: " + why);
    }

    /** Whether the command may be in effect, and its undo has not been tried since. */
    public boolean awaitsUndo() {
        return task.hasUndo() && (state == State.DONE || broke());
    }

    /** Whether the command itself has failed, or has an unknown outcome. */
    public boolean broke() {
        return state == State.FAILED || state == State.UNKNOWN;
    }

    /** The name of the command that was started last. */
    public String command() {
        return switch (state) {
            case RUNNING, DONE, FAILED, UNKNOWN -> task.command();
            case UNDOING, UNDONE, UNDO_FAILED -> task.undo();
        };
    }

    /** The execution after its end. {@code outcome} is that of a command, and is translated for an undo. */
    public CommandRun ended(State outcome, String why) {
        State ofUndo = outcome == State.DONE ? State.UNDONE : State.UNDO_FAILED;
        return with(state == State.UNDOING ? ofUndo : outcome, why);
    }

    public CommandRun with(State other, String why) {
        return new CommandRun(step, task, node, other, number, since, deadline, why);
    }

    boolean isOf(int otherStep, Task.Command otherTask, String otherNode) {
        return step == otherStep && task.equals(otherTask) && node.equals(otherNode);
    }

    /** What a run waits for during the execution, and for how long. */
    public String awaited() {
        return "the end of command " + command() + (node.isEmpty() ? "" : " on " + node)
                + ", at most until its time limit at "
                + Instant.ofEpochSecond(deadline.getEpochSecond())
                + (outOfReach() ? "; it is out of reach, because " + detail : "");
    }

    /** The failure, with the node if there is one. */
    public String failure() {
        return node.isEmpty() ? detail : "on " + node + ", " + detail;
    }
}
