package dev.rota.coordinator.notes.text;

/**
 * Detects very long Markdown paragraphs, on which the parser takes quadratic time. Such files are parsed line by line
 * instead.
 */
final class OversizedParagraphs {
    private static final int MAX_RUN = 1_000;

    private OversizedParagraphs() {}

    static boolean in(SourceText source, int first) {
        int run = 0;
        for (int line = first; line <= source.lines(); line++) {
            run = blank(source, line) ? 0 : run + 1;
            if (run > MAX_RUN) {
                return true;
            }
        }
        return false;
    }

    /** Only spaces and tabs are blank to Markdown. */
    private static boolean blank(SourceText source, int line) {
        for (int i = source.start(line); i < source.end(line); i++) {
            if (source.text().charAt(i) != ' ' && source.text().charAt(i) != '\t') {
                return false;
            }
        }
        return true;
    }
}
