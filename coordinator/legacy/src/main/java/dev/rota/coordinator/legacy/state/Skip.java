package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.contract.Phase;
import java.time.Instant;

public record Skip(String node, Phase phase, boolean turn, String by, Instant at) {}
