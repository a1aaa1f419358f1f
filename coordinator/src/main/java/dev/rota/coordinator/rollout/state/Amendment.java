package dev.rota.coordinator.rollout.state;

import java.time.Instant;

/**
 * A change to the plan of a rollout in progress.
 *
 * @param batch the current batch at that time
 * @param by the admin who asked for it; empty if the engine decided it
 */
public record Amendment(Kind kind, int batch, String by, Instant at, String sentence) {
    /** What was changed. The names are stored in the journal. */
    public enum Kind {
        /** The product's leader traded turns with a later node. */
        LEADER_DEFERRED,
        /** Another revision of the recipe was adopted. */
        RECIPE_ADOPTED
    }
}
