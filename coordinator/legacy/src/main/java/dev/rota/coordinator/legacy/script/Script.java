package dev.rota.coordinator.legacy.script;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.wire.journal.v1.OperationRecord;
import dev.rota.wire.journal.v1.ScriptRecord;
import dev.rota.wire.journal.v1.ScriptStepRecord;
import java.util.List;
import java.util.stream.Stream;

/** What the engine needs to know of a stored script. */
public record Script(ScriptRecord stored) {
    public String name() {
        return stored.getName();
    }

    List<ScriptStepRecord> steps() {
        return stored.getStepsList();
    }

    boolean beginsAs(Script other, int count) {
        return steps().size() >= count && tasks(count).equals(other.tasks(count));
    }

    private List<Task> tasks(int count) {
        return steps().subList(0, count).stream().map(Task::of).toList();
    }

    /** What a step does, in whatever window. Its versions are apart, because equal ones may be written differently. */
    private record Task(ScriptStepRecord rest, List<Version> versions) {
        static Task of(ScriptStepRecord step) {
            ScriptStepRecord.Builder rest =
                    step.toBuilder().clearTitle().clearGoesOn().clearOnlyIf();
            if (!step.hasOperation()) {
                return new Task(rest.build(), List.of());
            }
            OperationRecord operation = step.getOperation();
            rest.getOperationBuilder()
                    .clearRelease()
                    .getRequestBuilder()
                    .clearTo()
                    .getPolicyBuilder()
                    .clearBinding();
            return new Task(
                    rest.build(),
                    Stream.of(operation.getRequest().getTo(), operation.getRelease())
                            .filter(text -> !text.isEmpty())
                            .map(Version::parse)
                            .toList());
        }
    }

    boolean waitsAt(int step) {
        boolean waitsItself =
                steps().get(step).hasOperation() && !steps().get(step).hasOnlyIf();
        return !stored.getWindow().isEmpty()
                && !waitsItself
                && steps().subList(0, step).stream().noneMatch(ScriptStepRecord::hasOperation);
    }
}
