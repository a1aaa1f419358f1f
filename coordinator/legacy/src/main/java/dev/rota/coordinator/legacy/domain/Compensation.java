package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Phase;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

public record Compensation(String rollout, String node, Phase phase, Instant since) {
    public static final Set<Phase> TAKES_OUT =
            Collections.unmodifiableSet(EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP));

    public String id() {
        return rollout + "/" + node + "/" + phase.label();
    }
}
