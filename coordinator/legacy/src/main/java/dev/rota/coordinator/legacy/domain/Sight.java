package dev.rota.coordinator.legacy.domain;

import java.util.List;
import java.util.Optional;

/** Frozen copy of {@code domain.Sight} as of journal format 6. */
public record Sight(Optional<ProbeSight> probe, List<BlockerAnswer> blockers) {
    public Sight {
        blockers = List.copyOf(blockers);
    }
}
