package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import java.util.List;

/**
 * A node that a patch drains, stops and starts together with the planned node on the same host.
 *
 * @param beside the planned node
 * @param phases those of {@link #PHASES} that its recipe has
 * @param group its role, shard or cluster. The nodes that did not serve at planning count as absent.
 * @param failingTests the smoke tests that it failed at planning
 */
public record Neighbour(
        String node,
        String beside,
        String cluster,
        String product,
        String recipeDigest,
        Version version,
        String member,
        List<Phase> phases,
        NodeGroup group,
        List<String> failingTests) {
    /** The phases of a planned node that also run on its neighbours. */
    public static final List<Phase> PHASES = List.of(Phase.DRAIN, Phase.STOP, Phase.START, Phase.VERIFY, Phase.UNDRAIN);

    public Neighbour {
        phases = List.copyOf(phases);
        failingTests = List.copyOf(failingTests);
    }
}
