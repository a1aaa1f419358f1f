package dev.rota.coordinator.legacy.script;

import java.util.List;
import java.util.Optional;

/** Frozen copy of {@code script.Script} as of journal format 6. */
public record Script(String name, String digest, String once, String window, List<Step> steps) {
    public Script {
        steps = List.copyOf(steps);
    }

    public record Step(String title, Task task, boolean goesOn, Optional<Question> onlyIf) {
        public Optional<Task.Operation> operation() {
            return task instanceof Task.Operation o ? Optional.of(o) : Optional.empty();
        }

        public Step unbound() {
            return operation()
                    .map(o -> new Step(title, o.unbound(), goesOn, onlyIf))
                    .orElse(this);
        }
    }

    public boolean patches() {
        return steps.stream().flatMap(s -> s.operation().stream()).anyMatch(o -> o.kind() == Task.Kind.PATCH);
    }

    boolean beginsAs(Script other, int count) {
        return steps.size() >= count && tasks(count).equals(other.tasks(count));
    }

    private List<Task> tasks(int count) {
        return steps.subList(0, count).stream().map(s -> s.unbound().task()).toList();
    }

    public boolean waitsAt(int step) {
        Step s = steps.get(step);
        boolean waitsItself = s.operation().isPresent() && s.onlyIf().isEmpty();
        return !window.isEmpty()
                && !waitsItself
                && steps.subList(0, step).stream()
                        .noneMatch(before -> before.operation().isPresent());
    }
}
