package dev.rota.coordinator.script;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * A named sequence of maintenance steps.
 *
 * @param digest distinguishes scripts of the same name; empty until computed
 * @param once an optional key, such as a date, for which the script runs once; not part of the digest
 * @param window the window name or {@value #ANY_WINDOW}; empty to start immediately
 * @param finallySteps what runs when the run has succeeded, has failed or is aborted; no operation and no manual step
 * @param repeats whether it runs once in each opening of its window
 */
@Value.Builder
public record Script(
        String name,
        String digest,
        String once,
        String window,
        List<Step> steps,
        List<Step> finallySteps,
        boolean repeats)
        implements WithScript {

    /** The maximum number of steps in a script. */
    public static final int MAX_STEPS = 100;

    /** Selects any window that applies to the operation. */
    public static final String ANY_WINDOW = "any";

    public Script {
        steps = List.copyOf(steps);
        finallySteps = List.copyOf(finallySteps);
    }

    /**
     * One step of a script.
     *
     * @param title empty to use the task's name
     * @param continues whether the run continues if this step fails
     * @param onlyIf the step is skipped unless this check passes
     */
    public record Step(String title, Task task, boolean continues, Optional<CheckTarget> onlyIf) {
        /** The title, or else the task's name. */
        public String name() {
            return title.isEmpty() ? task.name() : title;
        }

        /** The operation on a cluster, if it is one. */
        public Optional<Task.Operation> operation() {
            return task instanceof Task.Operation o ? Optional.of(o) : Optional.empty();
        }

        /** The command, if it is one. */
        public Optional<Task.Command> command() {
            return task instanceof Task.Command c ? Optional.of(c) : Optional.empty();
        }

        /** The cluster it works on, if any. */
        public Optional<String> cluster() {
            return operation()
                    .map(Task.Operation::cluster)
                    .or(() -> command().filter(Task.Command::onNodes).map(Task.Command::cluster));
        }

        /** A copy without a window. */
        public Step unbound() {
            return operation()
                    .map(o -> new Step(title, o.unbound(), continues, onlyIf))
                    .orElse(this);
        }
    }

    /** A copy with the given {@code once} key. */
    public Script once(String occasion) {
        return withOnce(occasion);
    }

    /** The steps in the order of their numbers: those under {@code finally} come last. */
    public List<Step> allSteps() {
        return Stream.concat(steps.stream(), finallySteps.stream()).toList();
    }

    /** The clusters it works on. */
    public SortedSet<String> clusters() {
        SortedSet<String> clusters = new TreeSet<>();
        allSteps().forEach(step -> step.cluster().ifPresent(clusters::add));
        return clusters;
    }

    /** The first operation on a cluster. */
    public Optional<Task.Operation> firstOperation() {
        return steps.stream().flatMap(s -> s.operation().stream()).findFirst();
    }

    /** Whether the first {@code count} steps equal those of another script, ignoring windows. */
    public boolean beginsAs(Script other, int count) {
        return steps.size() >= count && tasks(count).equals(other.tasks(count));
    }

    private List<Task> tasks(int count) {
        return steps.subList(0, count).stream().map(s -> s.unbound().task()).toList();
    }

    /**
     * Whether the step, counted from 0, must wait for the window. All steps before the first operation do. An unconditional operation waits
     * in its rollout, which prepares meanwhile. After an operation, only commands wait, and only if the window has closed.
     */
    public boolean waitsAt(int step) {
        Step s = steps.get(step);
        boolean waitsItself = s.operation().isPresent() && s.onlyIf().isEmpty();
        return !window.isEmpty()
                && !waitsItself
                && steps.subList(0, step).stream()
                        .noneMatch(before -> before.operation().isPresent());
    }
}
