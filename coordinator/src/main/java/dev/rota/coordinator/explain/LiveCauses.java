package dev.rota.coordinator.explain;

import dev.rota.contract.protocol.Phase;
import java.util.List;

/**
 * What the leader sees of a rollout's trouble while it lasts. It is not journaled.
 *
 * @param serviceDown why the service is down during a soft hop; empty unless that is known
 */
public record LiveCauses(String serviceDown, List<Wait> waits) {
    public static final LiveCauses NONE = new LiveCauses("", List.of());

    /** The unmet condition of a long wait, with the last log lines of the product on {@code logNode}. */
    public record Wait(String node, Phase phase, String condition, String logNode, List<String> log) {}
}
