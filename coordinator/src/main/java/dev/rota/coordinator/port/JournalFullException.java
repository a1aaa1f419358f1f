package dev.rota.coordinator.port;

/**
 * Thrown when the leader has no space for an entry. Nothing was appended, and retrying on another member does not help.
 */
public final class JournalFullException extends JournalException {
    private static final long serialVersionUID = 1L;

    /** The message must give the figures and the remedy. */
    public JournalFullException(String message) {
        super(message);
    }
}
