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
    /** Copies the sets. */
    public NodeFacts {
        outOfService = ImmutableSorted.copyOf(outOfService);
        left = ImmutableSorted.copyOf(left);
        down = ImmutableSorted.copyOf(down);
        backedUp = ImmutableSorted.copyOf(backedUp);
        verified = ImmutableSorted.copyOf(verified);
        upgraded = ImmutableSorted.copyOf(upgraded);
        confirmed = ImmutableSorted.copyOf(confirmed);
    }

    /** At the start of a rollout. */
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

    /** The backup of before counts no more. */
    public NodeFacts notBackedUp(String node) {
        return new NodeFacts(
                outOfService, left, down, ImmutableSorted.without(backedUp, node), verified, upgraded, confirmed);
    }

    /** Passed the health gate with the version it had before. */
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

    /** Its turn is taken back: what it has proven so far counts no more. */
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

    /** At the start of the next hop: what was backed up, verified and upgraded was so for the hop before. */
    public NodeFacts nextHop() {
        SortedSet<String> no = new TreeSet<>();
        return new NodeFacts(outOfService, left, down, no, no, no, confirmed);
    }

    /** What a finished phase changes. */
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
