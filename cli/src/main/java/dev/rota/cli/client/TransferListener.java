package dev.rota.cli.client;

/** Receives transfer progress. */
@FunctionalInterface
public interface TransferListener {
    /** Reports the total bytes sent so far. The count restarts from zero after a failover. */
    void sent(long bytes);
}
