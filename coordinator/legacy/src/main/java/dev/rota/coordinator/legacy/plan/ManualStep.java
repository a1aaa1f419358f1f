package dev.rota.coordinator.legacy.plan;

import java.util.List;
import java.util.Optional;

/** Frozen copy of {@code domain.ManualStep} as of journal format 6. */
public record ManualStep(String id, int beforeBatch, String title, List<String> lines, Optional<Citation> cited) {
    public ManualStep {
        lines = List.copyOf(lines);
    }
}
