package dev.rota.coordinator.domain.inventory;

import java.util.Arrays;

/**
 * A module as reported by an agent, with product-specific digests.
 *
 * @param loaded of the code that runs; empty: not loaded
 * @param installed of the file the product would load; empty: there is none
 * @param offered of the file in the archive that was offered; empty: it has none
 * @param change what loading the offered file, or else the installed one, would change
 * @param detail what that is, or what could not be compared
 * @param listed the product itself says that it has changed
 * @param owner what it belongs to; empty: the product itself
 */
public record ObservedModule(
        String name,
        String loaded,
        String installed,
        String offered,
        Change change,
        String detail,
        boolean listed,
        String owner) {
    /** What loading it would change. */
    public enum Change {
        NONE("none"),
        /** It can be loaded while the product runs. */
        CODE("code"),
        /** What is in progress could not go on with it. */
        STRUCTURE("structure"),
        /** Something could not be compared. */
        UNKNOWN("unknown"),
        /** It cannot be loaded at all. */
        BROKEN("broken");

        private final String label;

        Change(String label) {
            this.label = label;
        }

        /** The word on the wire. */
        public String label() {
            return label;
        }

        /** The one with that word; what an agent says that nobody here knows is unknown. */
        public static Change of(String label) {
            return Arrays.stream(values())
                    .filter(c -> c.label.equals(label))
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    /** What would run once it was loaded. */
    public String wanted() {
        return offered.isEmpty() ? installed : offered;
    }
}
