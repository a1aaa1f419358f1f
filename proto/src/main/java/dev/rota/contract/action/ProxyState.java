package dev.rota.contract.action;

import dev.rota.contract.text.Labelled;

/** The requested proxy state of a server or a whole service. */
public enum ProxyState implements Labelled {
    /** No new requests or sessions, not even from sticky clients; those in progress may finish. */
    DRAIN,
    /** In service. */
    READY,
    /** Out of service. Clients get the maintenance page if no other server is available. */
    MAINTENANCE,
    /** Changes nothing, and fails unless the server is in service. Only for haproxy. */
    CHECK
}
