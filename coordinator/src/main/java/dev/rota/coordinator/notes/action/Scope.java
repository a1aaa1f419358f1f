package dev.rota.coordinator.notes.action;

/** How a block of a note relates to the hop. */
public enum Scope {
    /** It is about a release on the way. */
    HOP,
    /** It names no release, so it may be about the hop. */
    UNDATED,
    /** It is about every upgrade, which is the recipe's business. */
    GUIDE,
    /** Only sentences that name a release on the way count. */
    PARTLY,
    /** It is about other releases. */
    OTHER
}
