package dev.rota.internal;

/** The facts with which the phase {@code copy} reports its result. */
public final class CopyFacts {
    private CopyFacts() {}

    /** The name of the fact that has the digest of a hop's backup, once that is in the repository. */
    public static String copied(String hop) {
        return "backup.copied." + hop;
    }
}
