package dev.rota.internal;

import dev.rota.contract.version.Version;

/** The one earlier release of Rota that this one runs beside. */
public final class Predecessor {
    public static final Version VERSION = Version.parse("1.3.0");

    /** The highest feature level that its coordinators support. */
    public static final int FEATURE_LEVEL = 10;

    private Predecessor() {}

    /** Whether a program reports the version of an even older release. */
    public static boolean isNewerThan(String reported) {
        return Version.tryParse(reported)
                .filter(version -> version.compareTo(VERSION) < 0)
                .isPresent();
    }

    /** Refuses a {@code program} of an older release, and names the step to take. */
    public static String refusal(String program) {
        return program + " is older than Rota " + VERSION + " and cannot work with this release;"
                + " stop all of Rota, install the new package on every host and start it";
    }
}
