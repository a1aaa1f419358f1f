package dev.rota.coordinator.notes.phrase;

/** Assembles the product-independent phrase rules. */
public final class GeneralPhrases {
    private static final PhraseBook BOOK = parse();

    private GeneralPhrases() {}

    /** A copy, to which the caller may add phrases. */
    public static PhraseBook book() {
        return BOOK.copy();
    }

    private static PhraseBook parse() {
        PhraseBook book = new PhraseBook();
        BanPhrases.addTo(book);
        DowntimePhrases.addTo(book);
        PermissionPhrases.addTo(book);
        ChangePhrases.addTo(book);
        StepPhrases.addTo(book);
        return book;
    }
}
