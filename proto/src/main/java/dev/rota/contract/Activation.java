package dev.rota.contract;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How a changed configuration takes effect on a node. Each way also does what the earlier ones do. */
public enum Activation {
    RELOAD,
    RESTART,
    /** The master restarts before the other nodes, and keeps its role. */
    MASTER_FIRST;

    /** The word in a recipe's output, on the wire and in the journal. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Activation> of(String label) {
        return Arrays.stream(values()).filter(a -> a.label().equals(label)).findFirst();
    }
}
