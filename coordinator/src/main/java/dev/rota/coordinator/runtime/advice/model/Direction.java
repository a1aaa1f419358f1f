package dev.rota.coordinator.runtime.advice.model;

import dev.rota.contract.text.Labelled;

/** Where a remedy takes the cluster. */
public enum Direction implements Labelled {
    /** On to the target of the unfinished work. */
    CONTINUE,
    /** To a sound state with the releases that the nodes have. */
    REPAIR,
    /** Back to the previous release. */
    ROLLBACK
}
