package dev.rota.coordinator.calendar;

/** Thrown within this package for a window that can never open. */
final class InvalidWindowException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidWindowException(String sentence) {
        super(sentence);
    }

    /** One sentence with the invalid value and the remedy. */
    String sentence() {
        return String.valueOf(getMessage());
    }
}
