package dev.rota.coordinator.port;

/**
 * Thrown when the leader has no space for an entry. Nothing was appended, and retrying on another member does not help.
 */
public final class JournalFullException extends JournalException {

    /** The message must give the figures and the remedy. */
    public JournalFullException(String message) {
        super(message);
    }
}
