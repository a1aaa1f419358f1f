package dev.rota.contract;

import java.util.Locale;

/** What a proxy is told to do with a server or with a whole service. */
public enum ProxyState {
    /** No new requests or sessions, not even from sticky clients; those in progress may finish. */
    DRAIN,
    /** In service. */
    READY,
    /** Out of service; clients are shown the maintenance page where nobody else serves them. */
    MAINTENANCE,
    /** Changes nothing, and fails unless the server is in service. Only for haproxy. */
    CHECK;

    /** The word in the recipe file. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
