package dev.rota.coordinator.notes.phrase;

/** Assembles the product-independent phrase rules. */
public final class GeneralPhrases {
    private GeneralPhrases() {}

    public static PhraseBook book() {
        PhraseBook book = new PhraseBook();
        BanPhrases.addTo(book);
        DowntimePhrases.addTo(book);
        PermissionPhrases.addTo(book);
        ChangePhrases.addTo(book);
        StepPhrases.addTo(book);
        return book;
    }
}
