package dev.rota.coordinator.domain.monitoring;

import java.util.List;
import java.util.Optional;

/**
 * The probe and blocker results used in one gate evaluation.
 *
 * @param probe the latest probe result, if any
 * @param blockers what they answered; empty where they were not asked
 */
public record ExternalCheckResults(Optional<ProbeResult> probe, List<BlockerResult> blockers) {
    /** Copies the list. */
    public ExternalCheckResults {
        blockers = List.copyOf(blockers);
    }

    /** Nothing was looked at. */
    public static ExternalCheckResults none() {
        return new ExternalCheckResults(Optional.empty(), List.of());
    }
}
