package dev.rota.coordinator.runtime.advice.model;

/** Where a remedy takes the cluster. */
public enum Direction {
    /** On to the target of the unfinished work. */
    CONTINUE,
    /** To a sound state with the releases that the nodes have. */
    REPAIR,
    /** Back to the previous release. */
    ROLLBACK
}
