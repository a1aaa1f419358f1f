package dev.rota.agent.job;

import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;

/** Receives step progress and results on the steps' threads. Must not block. */
public interface JobListener {
    /** Called when a step has ended or a request was refused. Unacknowledged results can be requested again. */
    void ended(StepResult result);

    /** Reports the progress of a running step. The listener may drop it. */
    void progress(StepProgress progress);
}
