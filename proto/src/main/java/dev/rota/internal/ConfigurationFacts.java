package dev.rota.internal;

/** The names of the facts in which a step reports what it did with the configuration. */
public final class ConfigurationFacts {
    public static final String RESTORED = "configuration.restored";

    /** Followed by a number; the value is the path at which a replaced file is kept. */
    public static final String REJECTED = "configuration.rejected.";

    /** The product has reloaded, and its recipe cannot ask whether that took effect. */
    public static final String UNCHECKED = "configuration.unchecked";

    private ConfigurationFacts() {}
}
