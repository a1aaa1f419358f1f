package dev.rota.contract.protocol;

import dev.rota.contract.text.Labelled;
import java.util.Optional;

/** How a changed configuration takes effect on a node. Each way also does what the earlier ones do. */
public enum Activation implements Labelled {
    RELOAD,
    RESTART,
    /** The master restarts before the other nodes, and keeps its role. */
    MASTER_FIRST;

    public static Optional<Activation> of(String label) {
        return Labelled.find(values(), label);
    }
}
