package dev.rota.agent.step;

import java.time.Instant;
import java.util.Map;

/** An input to the step state machine. */
public sealed interface JobEvent {
    /**
     * The action's {@code unless} conditions pass.
     *
     * @param askedMs the time spent evaluating them
     */
    record AlreadyDone(long askedMs) implements JobEvent {}

    /**
     * The action's work is about to start.
     *
     * @param askedMs the time spent evaluating {@code unless}
     */
    record Begin(Instant at, String bootId, long askedMs) implements JobEvent {}

    /** The work succeeded. */
    record WorkEnded(Instant at, long spentMs, Map<String, String> facts) implements JobEvent {}

    /** After an agent restart, the started work has vanished or cannot be resumed. */
    record Lost() implements JobEvent {}

    /** The action's {@code until} conditions pass. */
    record Proven(Instant at) implements JobEvent {}

    /** The action, or the step as a whole, has failed. */
    record Fail(Verdict verdict) implements JobEvent {}
}
