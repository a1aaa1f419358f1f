package dev.rota.coordinator.legacy.domain;

import java.util.List;
import java.util.Optional;

public record Sight(Optional<ProbeSight> probe, List<BlockerAnswer> blockers) {}
