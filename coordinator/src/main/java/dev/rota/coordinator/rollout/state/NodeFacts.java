package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.Phase;
import java.util.SortedSet;
import java.util.TreeSet;
import org.immutables.value.Value;

/**
 * The facts that a rollout's steps have established about its nodes.
 *
 * @param outOfService taken out and not yet verified; each occupies a slot
 * @param left left the cluster in this rollout and not rejoined
 * @param down stopped in this rollout and not started
 * @param backedUp a verified backup was taken in this rollout
 * @param verified passed the health gate since they were last taken out
 * @param upgraded passed the health gate with the new version
 * @param confirmed ids of confirmed manual steps
 */
@Value.Builder
public record NodeFacts(
        SortedSet<String> outOfService,
        SortedSet<String> left,
        SortedSet<String> down,
        SortedSet<String> backedUp,
        SortedSet<String> verified,
        SortedSet<String> upgraded,
        SortedSet<String> confirmed)
        implements WithNodeFacts {
    public NodeFacts {
        outOfService = ImmutableSorted.copyOf(outOfService);
        left = ImmutableSorted.copyOf(left);
        down = ImmutableSorted.copyOf(down);
        backedUp = ImmutableSorted.copyOf(backedUp);
        verified = ImmutableSorted.copyOf(verified);
        upgraded = ImmutableSorted.copyOf(upgraded);
        confirmed = ImmutableSorted.copyOf(confirmed);
    }

    static NodeFacts none() {
        SortedSet<String> no = new TreeSet<>();
        return new NodeFacts(no, no, no, no, no, no, no);
    }

    /** Whether the node's product is expected to run as a member of the cluster. */
    public boolean member(String node) {
        return !left.contains(node) && !down.contains(node);
    }

    /** Whether clients are expected to reach the node. */
    public boolean serving(String node) {
        return member(node) && !outOfService.contains(node);
    }

    public NodeFacts takenOut(String node) {
        return withOutOfService(ImmutableSorted.with(outOfService, node))
                .withVerified(ImmutableSorted.without(verified, node));
    }

    public NodeFacts backInService(String node) {
        return withOutOfService(ImmutableSorted.without(outOfService, node));
    }

    public NodeFacts verified(String node) {
        return withVerified(ImmutableSorted.with(verified, node)).withUpgraded(ImmutableSorted.with(upgraded, node));
    }

    /** Invalidates the node's backup. */
    public NodeFacts notBackedUp(String node) {
        return withBackedUp(ImmutableSorted.without(backedUp, node));
    }

    /** Records that the node passed the health gate with its previous version. */
    public NodeFacts rollbackVerified(String node) {
        return withVerified(ImmutableSorted.with(verified, node)).withUpgraded(ImmutableSorted.without(upgraded, node));
    }

    /** Clears the node's verification when its rollback starts. */
    public NodeFacts rollbackStarted(String node) {
        return withVerified(ImmutableSorted.without(verified, node))
                .withUpgraded(ImmutableSorted.without(upgraded, node));
    }

    public NodeFacts confirmed(String step) {
        return withConfirmed(ImmutableSorted.with(confirmed, step));
    }

    /** Clears the backed-up, verified and upgraded sets, which apply to one hop only. */
    public NodeFacts nextHop() {
        SortedSet<String> no = new TreeSet<>();
        return withBackedUp(no).withVerified(no).withUpgraded(no);
    }

    /** Applies the effect of a finished phase. */
    public NodeFacts after(Phase phase, String node, boolean hasBackup) {
        return switch (phase) {
            case BACKUP -> hasBackup ? withBackedUp(ImmutableSorted.with(backedUp, node)) : this;
            case LEAVE -> withLeft(ImmutableSorted.with(left, node));
            case STOP -> withDown(ImmutableSorted.with(down, node));
            case START -> withDown(ImmutableSorted.without(down, node));
            case JOIN -> withLeft(ImmutableSorted.without(left, node));
            default -> this;
        };
    }
}
