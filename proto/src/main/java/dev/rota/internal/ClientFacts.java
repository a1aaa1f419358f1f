package dev.rota.internal;

/** The facts with which an agent says whether clients can reach a release. */
public final class ClientFacts {
    /**
     * Of an {@code install} step: the release will start closed to clients, and stay so until an action of {@code verify} or {@code
     * undrain}. Of a {@code start} step, also a failed one: no client has been able to reach it.
     */
    public static final String CLOSED = "clients.closed";

    private ClientFacts() {}
}
