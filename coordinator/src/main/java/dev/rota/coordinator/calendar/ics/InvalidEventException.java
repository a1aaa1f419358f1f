package dev.rota.coordinator.calendar.ics;

/** Thrown within this package for an event or file that cannot be imported. */
final class InvalidEventException extends Exception {
    private static final long serialVersionUID = 1;

    private final int line;

    /** {@code sentence} has no subject: it is worded to follow "it". */
    InvalidEventException(int line, String sentence) {
        super(sentence);
        this.line = line;
    }

    InvalidEventException causedBy(Exception cause) {
        initCause(cause);
        return this;
    }

    ImportProblem problem(String title) {
        return new ImportProblem(line, title, "it " + getMessage());
    }
}
