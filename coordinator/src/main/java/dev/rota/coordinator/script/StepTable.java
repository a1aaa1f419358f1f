package dev.rota.coordinator.script;

import dev.rota.contract.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The input of a command under {@code finally}: for each earlier step, its number, result, title, rollout and message, separated by tabs. */
public final class StepTable {
    /** At three bytes for each character, a table still fits into a pipe, so the command need not read it. */
    private static final int MAX_CHARS = 20_000;

    private StepTable() {}

    /** The table of the steps before the run's current one. */
    public static String of(Run run) {
        int steps = run.number() - 1;
        return IntStream.rangeClosed(1, steps)
                .mapToObj(number -> line(run, number, MAX_CHARS / steps))
                .collect(Collectors.joining());
    }

    private static String line(Run run, int number, int length) {
        Optional<ScriptStepResult> result = result(run, number - 1);
        Optional<CommandRun> failedUndo = run.commands().in(CommandRun.State.UNDO_FAILED).stream()
                .filter(undo -> undo.step() == number)
                .findFirst();
        return Stream.of(
                        String.valueOf(number),
                        failedUndo.isPresent()
                                ? "undo-failed"
                                : result.map(r -> r.outcome().label()).orElse("not-run"),
                        Text.shorten(run.script().allSteps().get(number - 1).name(), length / 4),
                        result.map(ScriptStepResult::rollout).orElse(""),
                        Text.shorten(
                                Stream.concat(
                                                result.map(ScriptStepResult::said).stream(),
                                                failedUndo.map(CommandRun::failure).stream())
                                        .filter(text -> !text.isEmpty())
                                        .collect(Collectors.joining("; ")),
                                length / 3))
                .map(field -> field.isEmpty() ? "-" : field.replaceAll("\\p{Cc}+", " "))
                .collect(Collectors.joining("\t", "", "\n"));
    }

    private static Optional<ScriptStepResult> result(Run run, int index) {
        List<ScriptStepResult> ends = run.ends();
        int main = run.script().steps().size();
        if (index >= main) {
            return Optional.of(run.finallyEnds().get(index - main));
        } else if (index == ends.size() && run.ending().orElse(null) instanceof RunStatus.Stopped stopped) {
            return Optional.of(stopped.end());
        }
        return index < ends.size() ? Optional.of(ends.get(index)) : Optional.empty();
    }
}
