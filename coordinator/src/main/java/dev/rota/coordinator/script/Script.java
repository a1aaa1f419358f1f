package dev.rota.coordinator.script;

import dev.rota.contract.OperationKind;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A named sequence of maintenance steps.
 *
 * @param digest distinguishes scripts of the same name; empty until computed
 * @param once an optional key, such as a date, for which the script runs once; not part of the digest
 * @param window the window name or {@value #ANY_WINDOW}; empty to start immediately
 */
public record Script(String name, String digest, String once, String window, List<Step> steps) {
    /** Steps a script may have. */
    public static final int MAX_STEPS = 100;

    /** Whichever window is about what is done. */
    public static final String ANY_WINDOW = "any";

    /** Copies the steps. */
    public Script {
        steps = List.copyOf(steps);
    }

    /**
     * One thing to do.
     *
     * @param title empty: it is named by what it does
     * @param goesOn the run goes on when this has failed
     * @param onlyIf it is left out when this does not hold
     */
    public record Step(String title, Task task, boolean goesOn, Optional<CheckTarget> onlyIf) {
        /** What it is called: its title, or else what it does. */
        public String name() {
            return title.isEmpty() ? task.name() : title;
        }

        /** The operation on a cluster, if it is one. */
        public Optional<Task.Operation> operation() {
            return task instanceof Task.Operation o ? Optional.of(o) : Optional.empty();
        }

        /** The same, bound to no window. */
        public Step unbound() {
            return operation()
                    .map(o -> new Step(title, o.unbound(), goesOn, onlyIf))
                    .orElse(this);
        }
    }

    /** The same under its digest. */
    public Script withDigest(String sha256) {
        return new Script(name, sha256, once, window, steps);
    }

    /** The same, run for something in particular. */
    public Script once(String occasion) {
        return new Script(name, digest, occasion, window, steps);
    }

    /** The clusters it works on. */
    public SortedSet<String> clusters() {
        SortedSet<String> clusters = new TreeSet<>();
        steps.forEach(s -> s.operation().ifPresent(o -> clusters.add(o.cluster())));
        return clusters;
    }

    /** Whether it updates the packages of operating systems. */
    public boolean patches() {
        return steps.stream().flatMap(s -> s.operation().stream()).anyMatch(o -> o.kind() == OperationKind.PATCH);
    }

    /** The first operation on a cluster. */
    public Optional<Task.Operation> firstOperation() {
        return steps.stream().flatMap(s -> s.operation().stream()).findFirst();
    }

    /** Whether it does the same as another one in its first {@code count} steps, in whatever window. */
    boolean beginsAs(Script other, int count) {
        return steps.size() >= count && tasks(count).equals(other.tasks(count));
    }

    private List<Task> tasks(int count) {
        return steps.subList(0, count).stream().map(s -> s.unbound().task()).toList();
    }

    /**
     * Whether that step, counted from 0, has to wait until the window opens. So does all that leads to the first operation. An operation
     * waits by itself, and gets ready meanwhile; what comes after one, such as a check of what it did, does not wait.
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
