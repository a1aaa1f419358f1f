package dev.rota.coordinator.notes;

/**
 * A quoted range of lines in a release note.
 *
 * @param kind the kind of finding, such as {@code ban} or {@code database-change}
 * @param file the note's path in the catalogue
 * @param firstLine counted from 1
 * @param quote text from those lines, with whitespace collapsed
 */
public record Citation(String kind, String file, int firstLine, int lastLine, String quote) {
    /** Formats the location as {@code file:first-last}. */
    public String place() {
        return file + ":" + firstLine + (lastLine > firstLine ? "-" + lastLine : "");
    }
}
