package dev.rota.agent.action.api;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The context, directory, deadline and output sink for one execution of an action.
 *
 * @param directory the action's own directory inside the job directory; may not exist yet
 * @param output receives progress output while the action runs
 */
public record ActionTask(
        StepContext context, Path directory, Deadline deadline, Consumer<String> output, Progress progress) {
    /** A task that does not report transferred bytes. */
    public ActionTask(StepContext context, Path directory, Deadline deadline, Consumer<String> output) {
        this(context, directory, deadline, output, new Progress(context.clock(), sample -> {}));
    }
}
