package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.contract.Phase;
import java.util.SortedSet;
import java.util.TreeSet;

public record Facts(
        SortedSet<String> outOfService,
        SortedSet<String> left,
        SortedSet<String> down,
        SortedSet<String> backedUp,
        SortedSet<String> verified,
        SortedSet<String> upgraded,
        SortedSet<String> confirmed) {
    public Facts {
        outOfService = Frozen.copyOf(outOfService);
        left = Frozen.copyOf(left);
        down = Frozen.copyOf(down);
        backedUp = Frozen.copyOf(backedUp);
        verified = Frozen.copyOf(verified);
        upgraded = Frozen.copyOf(upgraded);
        confirmed = Frozen.copyOf(confirmed);
    }

    public static Facts none() {
        SortedSet<String> no = new TreeSet<>();
        return new Facts(no, no, no, no, no, no, no);
    }

    public boolean member(String node) {
        return !left.contains(node) && !down.contains(node);
    }

    public boolean serving(String node) {
        return member(node) && !outOfService.contains(node);
    }

    public Facts takenOut(String node) {
        return new Facts(
                Frozen.with(outOfService, node),
                left,
                down,
                backedUp,
                Frozen.without(verified, node),
                upgraded,
                confirmed);
    }

    public Facts backInService(String node) {
        return new Facts(Frozen.without(outOfService, node), left, down, backedUp, verified, upgraded, confirmed);
    }

    public Facts verified(String node) {
        return new Facts(
                outOfService,
                left,
                down,
                backedUp,
                Frozen.with(verified, node),
                Frozen.with(upgraded, node),
                confirmed);
    }

    public Facts notBackedUp(String node) {
        return new Facts(outOfService, left, down, Frozen.without(backedUp, node), verified, upgraded, confirmed);
    }

    public Facts verifiedBack(String node) {
        return new Facts(
                outOfService,
                left,
                down,
                backedUp,
                Frozen.with(verified, node),
                Frozen.without(upgraded, node),
                confirmed);
    }

    public Facts turnedBack(String node) {
        return new Facts(
                outOfService,
                left,
                down,
                backedUp,
                Frozen.without(verified, node),
                Frozen.without(upgraded, node),
                confirmed);
    }

    public Facts confirmed(String step) {
        return new Facts(outOfService, left, down, backedUp, verified, upgraded, Frozen.with(confirmed, step));
    }

    public Facts nextHop() {
        SortedSet<String> no = new TreeSet<>();
        return new Facts(outOfService, left, down, no, no, no, confirmed);
    }

    public Facts after(Phase phase, String node, boolean hasBackup) {
        return switch (phase) {
            case BACKUP ->
                hasBackup
                        ? new Facts(
                                outOfService, left, down, Frozen.with(backedUp, node), verified, upgraded, confirmed)
                        : this;
            case LEAVE ->
                new Facts(outOfService, Frozen.with(left, node), down, backedUp, verified, upgraded, confirmed);
            case STOP ->
                new Facts(outOfService, left, Frozen.with(down, node), backedUp, verified, upgraded, confirmed);
            case START ->
                new Facts(outOfService, left, Frozen.without(down, node), backedUp, verified, upgraded, confirmed);
            case JOIN ->
                new Facts(outOfService, Frozen.without(left, node), down, backedUp, verified, upgraded, confirmed);
            default -> this;
        };
    }
}
