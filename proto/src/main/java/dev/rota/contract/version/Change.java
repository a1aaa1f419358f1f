package dev.rota.contract.version;

import dev.rota.contract.text.Labelled;

/** The kind of a version change, relative to the product's series. */
public enum Change implements Labelled {
    /** Both are the same version. */
    NONE,
    /** To a newer version of the same series. */
    UPDATE,
    /** To a newer series. */
    UPGRADE,
    /** To an older version. */
    DOWNGRADE;

    /** Classifies a version change. The first {@code seriesParts} numbers identify a series. */
    public static Change of(Version from, Version to, int seriesParts) {
        int c = to.compareTo(from);
        if (c == 0) {
            return NONE;
        }
        if (c < 0) {
            return DOWNGRADE;
        }
        return from.sameSeries(to, seriesParts) ? UPDATE : UPGRADE;
    }
}
