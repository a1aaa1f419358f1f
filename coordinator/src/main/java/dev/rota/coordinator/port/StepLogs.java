package dev.rota.coordinator.port;

import dev.rota.coordinator.domain.StepKey;
import java.time.Instant;
import java.util.List;

/** Stores step output for {@code rota logs}. Losing output does not affect the state. */
public interface StepLogs {
    /** Appends text to a step's log. Beyond its size limit, the log only notes the truncation. Never fails. */
    void append(StepKey key, Instant at, String text);

    /** All stored output of a rollout, in order of arrival. */
    List<Chunk> read(String rolloutId);

    /** One piece of output. */
    record Chunk(StepKey key, Instant at, String text) {}
}
