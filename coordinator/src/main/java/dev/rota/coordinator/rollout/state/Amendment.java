package dev.rota.coordinator.rollout.state;

import java.time.Instant;

/**
 * A change to the course of a rollout in progress.
 *
 * @param batch the current batch at that time
 * @param by the admin who asked for it; empty if the engine decided it
 * @param rollout the other rollout of {@link Kind#OVERTAKEN}; otherwise empty
 */
public record Amendment(Kind kind, int batch, String by, Instant at, String sentence, String rollout) {

    public Amendment(Kind kind, int batch, String by, Instant at, String sentence) {
        this(kind, batch, by, at, sentence, "");
    }

    /** What was changed. The names are stored in the journal. */
    public enum Kind {
        /** The product's leader traded turns with a later node. */
        LEADER_DEFERRED,
        /** Another revision of the recipe was adopted. */
        RECIPE_ADOPTED,
        /** A reload or a reconfiguration began while the rollout waited for its window. */
        OVERTAKEN
    }
}
