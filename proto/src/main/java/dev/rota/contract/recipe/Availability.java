package dev.rota.contract.recipe;

import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Query;
import dev.rota.contract.protocol.Phase;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the cluster needs while nodes are down.
 *
 * @param quorum the product works only while a majority of its members runs
 * @param voters lists the members that vote, dead ones included; group {@code member}
 * @param okToStop conditions that must pass on a node before it is taken out
 * @param stoppedNodes whether a node may take its turn while its product is stopped
 * @param whileStopped those of {@link #NEED_PRODUCT} that also work on a stopped node
 */
public record Availability(
        boolean quorum,
        Optional<Query> voters,
        List<Condition> okToStop,
        boolean stoppedNodes,
        Set<Phase> whileStopped) {
    /** The phases that usually talk to the running product. */
    public static final List<Phase> NEED_PRODUCT = List.of(Phase.CHECK, Phase.BACKUP, Phase.DRAIN, Phase.LEAVE);

    Availability withQuorum() {
        return new Availability(true, voters, okToStop, stoppedNodes, whileStopped);
    }

    Availability forRole(NodeRole role) {
        return new Availability(
                role.quorum().orElse(quorum),
                role.voters().or(() -> voters),
                role.okToStop().orElse(okToStop),
                stoppedNodes,
                whileStopped);
    }
}
