package dev.rota.coordinator.legacy.ledger;

/** Frozen copy of {@code rollout.LeftOvers} as of journal format 6. */
public final class LeftOvers {
    public static final String UNKNOWN = "NO_PROBLEM";

    private LeftOvers() {}
}
