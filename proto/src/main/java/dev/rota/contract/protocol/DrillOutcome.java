package dev.rota.contract.protocol;

import dev.rota.contract.text.Labelled;

/** How the trial restore of a backup has ended. */
public enum DrillOutcome implements Labelled {
    /** The product has run on the restored backup. */
    PASSED,
    /** The backup was read completely, but the product could not be started on it here. */
    READ,
    FAILED
}
