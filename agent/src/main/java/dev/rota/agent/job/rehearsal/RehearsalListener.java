package dev.rota.agent.job.rehearsal;

import dev.rota.wire.agent.v1.RehearsalProgress;

/** Receives the progress of a rehearsal on its thread. Must not block. */
public interface RehearsalListener {
    /** A stage or an action begins. */
    void progress(RehearsalProgress progress);

    /** A command has printed something; secrets are masked. */
    default void output(String text) {}
}
