package dev.rota.coordinator.codec;

import dev.rota.internal.Predecessor;

/** Feature levels: the highest journal format that the coordinators may write. */
public final class FeatureLevel {
    /** The level until one is committed. Records up to this format store inputs, and are only imported. */
    public static final int INITIAL = 6;

    /** The level of the previous release. Nothing is decided below it. */
    public static final int PREVIOUS = Predecessor.FEATURE_LEVEL;

    /** The first level that stores what Rota 1.4.0 adds, such as the backup after the last write of a full stop. */
    public static final int KEPT_WRITES = 11;

    /** The highest level that this version supports. */
    public static final int SUPPORTED = KEPT_WRITES;

    private FeatureLevel() {}

    static void requireReadable(String what, int format) {
        if (format < 1 || format > SUPPORTED) {
            throw new IllegalArgumentException(what + " of format " + Integer.toUnsignedString(format)
                    + ", this version reads up to " + SUPPORTED);
        }
    }
}
