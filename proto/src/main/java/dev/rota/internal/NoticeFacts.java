package dev.rota.internal;

/** The facts with which a recipe adds a sentence to the result of a rollout. */
public final class NoticeFacts {
    /** Followed by a name of the recipe's choice. */
    public static final String PREFIX = "notice.";

    private NoticeFacts() {}
}
