package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.text.Labelled;

/**
 * A module as reported by an agent, with product-specific digests.
 *
 * @param loaded the digest of the running code; empty if the module is not loaded
 * @param installed the digest of the file that the product would load; empty if there is none
 * @param offered the digest of the file in the offered archive; empty if the archive has none
 * @param change what loading the offered file, or else the installed one, would change
 * @param detail describes the change, or what could not be compared
 * @param listed the product itself reports the module as changed
 * @param owner the component it belongs to; empty for the product itself
 * @param irreplaceable the node has no file with the running code, so a rollback could not return to it
 */
public record ObservedModule(
        String name,
        String loaded,
        String installed,
        String offered,
        Change change,
        String detail,
        boolean listed,
        String owner,
        boolean irreplaceable) {
    /** A module to whose running code a rollback can return. */
    public ObservedModule(
            String name,
            String loaded,
            String installed,
            String offered,
            Change change,
            String detail,
            boolean listed,
            String owner) {
        this(name, loaded, installed, offered, change, detail, listed, owner, false);
    }

    /** The effect of loading a module. */
    public enum Change implements Labelled {
        NONE,
        /** The module can be loaded while the product runs. */
        CODE,
        /** Work in progress could not continue with the new module. */
        STRUCTURE,
        /** Something could not be compared. */
        UNKNOWN,
        /** The module cannot be loaded at all. */
        BROKEN;

        /** Parses a label. An unrecognized label maps to {@link #UNKNOWN}. */
        public static Change of(String label) {
            return Labelled.find(values(), label).orElse(UNKNOWN);
        }
    }

    /** The digest that would run after a reload. */
    public String wanted() {
        return offered.isEmpty() ? installed : offered;
    }
}
