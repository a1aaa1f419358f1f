package dev.rota.coordinator.notes.action;

/** How a block of a note relates to the hop. */
public enum Scope {
    /** It is about a release within the hop. */
    HOP,
    /** It names no release, so it may be about the hop. */
    UNDATED,
    /** It is about every upgrade, which the recipe covers. */
    GUIDE,
    /** Only sentences that name a release within the hop count. */
    PARTLY,
    /** It is about other releases. */
    OTHER
}
