package dev.rota.sample;

/** A rejected request, with the HTTP status and a one-sentence message. */
final class Refused extends Exception {

    private final int status;

    Refused(int status, String message) {
        super(message);
        this.status = status;
    }

    int status() {
        return status;
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
