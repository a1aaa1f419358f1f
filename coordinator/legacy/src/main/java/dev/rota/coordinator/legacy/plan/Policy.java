package dev.rota.coordinator.legacy.plan;

import java.util.List;
import java.util.Optional;

/** What the engine needs of a plan's policy. */
public record Policy(
        FailurePolicy failure, Oversight oversight, List<Integer> pausesBefore, Optional<Binding> binding) {}
