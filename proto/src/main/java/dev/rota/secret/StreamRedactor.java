package dev.rota.secret;

import java.util.BitSet;
import java.util.function.Supplier;

/** Masks secrets in text that arrives in chunks, by holding back an end that may be the start of one. Not thread-safe. */
public final class StreamRedactor {
    private final Supplier<Redactor> redactors;
    private String held = "";
    private BitSet hidden = new BitSet();

    /** Fetches the redactor for each chunk, since new secrets may become known mid-stream. */
    public StreamRedactor(Supplier<Redactor> redactors) {
        this.redactors = redactors;
    }

    /** Adds a chunk, and returns what can be shown now. */
    public String next(String chunk) {
        Redactor redactor = redactors.get();
        held += chunk;
        hidden.or(redactor.find(held));
        return release(redactor.undecidedFrom(held));
    }

    /** Returns what was held back, when no more follows. */
    public String flush() {
        return release(held.length());
    }

    private String release(int length) {
        String shown = Redactor.mask(held.substring(0, length), hidden.get(0, length));
        hidden = hidden.get(length, held.length());
        held = held.substring(length);
        return shown;
    }
}
