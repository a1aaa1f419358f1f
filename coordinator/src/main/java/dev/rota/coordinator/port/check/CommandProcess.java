package dev.rota.coordinator.port.check;

/** The process of a script's command that was started on this host, possibly before the coordinator restarted. */
public interface CommandProcess {
    /** After {@link #end}, this includes its descendants. */
    boolean runs();

    /** Begins to end it and its descendants, without blocking. A repeated call changes nothing. */
    void end();
}
