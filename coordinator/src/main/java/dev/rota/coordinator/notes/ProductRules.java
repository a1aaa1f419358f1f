package dev.rota.coordinator.notes;

import dev.rota.contract.Version;
import dev.rota.coordinator.domain.Mode;
import java.util.Optional;
import java.util.SortedSet;

/** The product properties that the mode decision needs besides its notes. */
public interface ProductRules {
    /** The recipe's additions to the phrase rules. */
    RecipePhrases phrases();

    /** Whether the product runs as a cluster at all. */
    boolean clustered();

    /**
     * The mode that the product's own procedure uses when the notes are silent.
     *
     * @param stops whether a step in the notes stops the server
     */
    Mode whenSilent(Version from, Version to, boolean stops);

    /**
     * Why a hop is too large for one soft upgrade; empty if it is not.
     *
     * @param known the releases the notes name
     */
    Optional<String> skips(Version from, Version to, SortedSet<Version> known);
}
