package dev.rota.coordinator.notes;

import dev.rota.contract.version.Version;
import java.util.Optional;
import java.util.SortedSet;

/** The product properties that the mode decision needs besides its notes. */
public interface ProductRules {
    /** The recipe's additions to the phrase rules. */
    RecipePhrases phrases();

    /** Whether the product runs as a cluster at all. */
    boolean clustered();

    /**
     * Whether the product's own procedure upgrades node by node when the notes are silent.
     *
     * @param stops whether a step in the notes stops the server
     */
    boolean softWhenSilent(Version from, Version to, boolean stops);

    /**
     * Why a hop is too large for one soft upgrade; empty if it is not.
     *
     * @param known the releases the notes name
     */
    Optional<String> skips(Version from, Version to, SortedSet<Version> known);
}
