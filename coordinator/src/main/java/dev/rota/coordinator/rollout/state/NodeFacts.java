package dev.rota.coordinator.rollout.state;

import dev.rota.contract.Phase;
import java.util.SortedSet;
import java.util.TreeSet;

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
public record NodeFacts(
        SortedSet<String> outOfService,
        SortedSet<String> left,
        SortedSet<String> down,
        SortedSet<String> backedUp,
        SortedSet<String> verified,
        SortedSet<String> upgraded,
        SortedSet<String> confirmed) {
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
        return new NodeFacts(
                ImmutableSorted.with(outOfService, node),
                left,
                down,
                backedUp,
                ImmutableSorted.without(verified, node),
                upgraded,
                confirmed);
    }

    public NodeFacts backInService(String node) {
        return new NodeFacts(
                ImmutableSorted.without(outOfService, node), left, down, backedUp, verified, upgraded, confirmed);
    }

    public NodeFacts verified(String node) {
        return new NodeFacts(
                outOfService,
                left,
                down,
                backedUp,
                ImmutableSorted.with(verified, node),
                ImmutableSorted.with(upgraded, node),
                confirmed);
    }

    /** Invalidates the node's backup. */
    public NodeFacts notBackedUp(String node) {
        return new NodeFacts(
                outOfService, left, down, ImmutableSorted.without(backedUp, node), verified, upgraded, confirmed);
    }

    /** Records that the node passed the health gate with its previous version. */
    public NodeFacts rollbackVerified(String node) {
        return new NodeFacts(
                outOfService,
                left,
                down,
                backedUp,
                ImmutableSorted.with(verified, node),
                ImmutableSorted.without(upgraded, node),
                confirmed);
    }

    /** Clears the node's verification when its rollback starts. */
    public NodeFacts rollbackStarted(String node) {
        return new NodeFacts(
                outOfService,
                left,
                down,
                backedUp,
                ImmutableSorted.without(verified, node),
                ImmutableSorted.without(upgraded, node),
                confirmed);
    }

    public NodeFacts confirmed(String step) {
        return new NodeFacts(
                outOfService, left, down, backedUp, verified, upgraded, ImmutableSorted.with(confirmed, step));
    }

    /** Clears the backed-up, verified and upgraded sets, which apply to one hop only. */
    public NodeFacts nextHop() {
        SortedSet<String> no = new TreeSet<>();
        return new NodeFacts(outOfService, left, down, no, no, no, confirmed);
    }

    /** Applies the effect of a finished phase. */
    public NodeFacts after(Phase phase, String node, boolean hasBackup) {
        return switch (phase) {
            case BACKUP ->
                hasBackup
                        ? new NodeFacts(
                                outOfService,
                                left,
                                down,
                                ImmutableSorted.with(backedUp, node),
                                verified,
                                upgraded,
                                confirmed)
                        : this;
            case LEAVE ->
                new NodeFacts(
                        outOfService, ImmutableSorted.with(left, node), down, backedUp, verified, upgraded, confirmed);
            case STOP ->
                new NodeFacts(
                        outOfService, left, ImmutableSorted.with(down, node), backedUp, verified, upgraded, confirmed);
            case START ->
                new NodeFacts(
                        outOfService,
                        left,
                        ImmutableSorted.without(down, node),
                        backedUp,
                        verified,
                        upgraded,
                        confirmed);
            case JOIN ->
                new NodeFacts(
                        outOfService,
                        ImmutableSorted.without(left, node),
                        down,
                        backedUp,
                        verified,
                        upgraded,
                        confirmed);
            default -> this;
        };
    }
}
