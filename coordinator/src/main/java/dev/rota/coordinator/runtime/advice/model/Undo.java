package dev.rota.coordinator.runtime.advice.model;

import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.Optional;

/**
 * A reload or a reconfiguration that is a cluster's last change, with the way to undo it or the reason why there is none. Without either,
 * it is undone.
 */
public record Undo(RolloutState change, Optional<Remedy> way, Optional<Obstacle> obstacle) {
    public static Undo done(RolloutState change) {
        return new Undo(change, Optional.empty(), Optional.empty());
    }

    public static Undo by(RolloutState change, Remedy way) {
        return new Undo(change, Optional.of(way), Optional.empty());
    }

    public static Undo refused(RolloutState change, Obstacle obstacle) {
        return new Undo(change, Optional.empty(), Optional.of(obstacle));
    }

    public boolean isDone() {
        return way.isEmpty() && obstacle.isEmpty();
    }
}
