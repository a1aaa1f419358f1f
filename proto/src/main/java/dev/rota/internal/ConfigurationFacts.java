package dev.rota.internal;

/** The names of the facts in which a step reports that it restored the last good configuration. */
public final class ConfigurationFacts {
    public static final String RESTORED = "configuration.restored";

    /** Followed by a number; the value is the path at which a replaced file is kept. */
    public static final String REJECTED = "configuration.rejected.";

    private ConfigurationFacts() {}
}
