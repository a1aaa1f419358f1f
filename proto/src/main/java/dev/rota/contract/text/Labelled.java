package dev.rota.contract.text;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * An enum whose constants are written as words: {@code FULL_STOP} is {@code full-stop}. Labels appear in the journal, on the wire and
 * in output, so renaming a constant changes a format.
 */
public interface Labelled {
    String name();

    default String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The constant with exactly that label. */
    static <E extends Labelled> Optional<E> find(E[] constants, String label) {
        return Arrays.stream(constants).filter(c -> c.label().equals(label)).findFirst();
    }
}
