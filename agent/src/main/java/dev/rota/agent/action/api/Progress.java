package dev.rota.agent.action.api;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Starts the progress meters of an action.
 *
 * @param listener receives samples on any thread, and an empty one when a transfer that was reported has ended
 */
public record Progress(InstantSource clock, Consumer<Optional<Sample>> listener) {
    /** The state of a transfer, in bytes. A total or time of 0 is unknown. */
    public record Sample(String activity, long done, long total, Duration left) {}

    /** Starts measuring a transfer of {@code total} bytes; 0 if that is unknown. */
    public ProgressMeter start(String activity, long total) {
        return new ProgressMeter(this, activity, total);
    }
}
