package dev.rota.coordinator.notes.text;

/** A release note file: its text, or the reason it is unreadable. */
public sealed interface Note permits SourceText, Note.Unreadable {
    /** The name of the file, as it was given. */
    String path();

    /**
     * An unreadable file, whose content is unknown.
     *
     * @param problem what is wrong with it, for an operator
     */
    record Unreadable(String path, String problem) implements Note {}
}
