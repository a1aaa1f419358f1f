package dev.rota.agent.action.api;

import dev.rota.contract.action.Work;
import java.io.IOException;
import java.util.List;

/** Performs one kind of recipe work. Implementations are idempotent. */
public interface Action<W extends Work> {
    /**
     * Performs the work.
     *
     * @param work with its templates expanded
     * @throws ActionFailure if the work fails
     * @throws InterruptedException if the agent is shutting down; the work is resumed or repeated after the restart
     */
    ActionResult perform(W work, ActionTask task) throws ActionFailure, IOException, InterruptedException;

    /**
     * Whether {@link #perform} would resume work started before an agent restart, instead of repeating it.
     *
     * @param sameBoot false if the host has rebooted since, which may have lost the work's status files
     */
    default boolean canResume(W work, ActionTask task, boolean sameBoot) throws IOException {
        return false;
    }

    /** Whether {@link #canResume} can ever be true. If so, the start of the work must be persisted before it runs. */
    default boolean leavesTraces() {
        return false;
    }

    /** The product's latest log output. Requested when the work fails or its {@code until} conditions do not pass. */
    default String evidence(W work) throws IOException {
        return "";
    }

    /** Describes expanded work for a dry run: a summary line, then details. Never includes credentials. */
    default List<String> preview(W work) {
        return List.of(work.describe());
    }
}
